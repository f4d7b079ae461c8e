# shellcheck shell=bash disable=SC2154 # packaging/build.sh sets the variables.
# The chart for Kubernetes and the files for Docker Compose.
make_chart() {
  local files=$work/chart/$name package=$out/$name-$version.chart.tgz file
  mkdir -p "$files/templates"
  for file in "$packaging"/chart/{Chart.yaml,values.yaml,values.schema.json,templates/*}; do
    filled "$file" >"$files/${file#"$packaging/chart/"}"
  done
  archived "$work/chart" "$name" | gzip -n -3 >"$package"
  for file in compose.yaml compose.several.yaml compose.server.yaml; do filled "$packaging/chart/$file" >"$out/$file"; done
  say "built ${package#"$PWD/"}, and the Compose files beside it"
}

make_chart
