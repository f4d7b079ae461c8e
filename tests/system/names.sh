#!/usr/bin/env bash
# A laptop and a machine in the office ask for the same names: tests/system/names.sh FOLDER-OF-PACKAGE FOLDER-OF-DEBS. Needs root.
# The second folder has Debian's BIND, MIT Kerberos, musl and systemd-resolved.
# ZITI_PEKKO_OPENZITI and ZITI_PEKKO_EDGE_TUNNEL name OpenZiti's tunnelers.
#
#   server, laptop --- hotel --- gateway --- office (192.168.50.0/24)
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
package=$(readlink -f "${1:?expected: the folder of an unpacked package}")
debs=$(readlink -f "${2:?expected: a folder with Debian packages}")
if [ -z "${CI_IN_NAMESPACE:-}" ]; then
  exec unshare --net --mount --pid --fork --kill-child --mount-proc env -i PATH="$PATH:/usr/sbin:/sbin" CI_IN_NAMESPACE=1 \
    CI_WITHOUT="${CI_WITHOUT:-}" ZITI_PEKKO_OPENZITI="${ZITI_PEKKO_OPENZITI:-}" ZITI_PEKKO_EDGE_TUNNEL="${ZITI_PEKKO_EDGE_TUNNEL:-}" \
    "${BASH_SOURCE[0]}" "$package" "$debs"
fi
cd "$root"
. tests/system/support/steps.sh
. tests/system/support/machines.sh
export ZITI_PEKKO_JAVA_OPTS=-XX:TieredStopAtLevel=1 KRB5_CONFIG=$work/krb5.conf KRB5_KDC_PROFILE=$work/krb5.conf KRB5CCNAME=FILE:tickets
cp -R "$root/tests/system/names" "$work"
cd "$work"
zone=corp.example.com

# To install them would start their services.
for deb in "$debs"/*.deb; do dpkg-deb -x "$deb" unpacked; done
for folder in bin sbin lib; do [ ! -d unpacked/$folder ] || cp -a unpacked/$folder unpacked/usr; done
mount -t overlay programs -o "lowerdir=$work/unpacked/usr:/usr" /usr

say "programs that look names up"
cd names
gcc -o glibc lookup.c
musl-gcc -static -o musl lookup.c
cat >lookup.js <<'END'
const dns = require('dns');
(async () => {
  for (const name of process.argv.slice(2)) {
    const found = await dns.promises.lookup(name, {hints: dns.ADDRCONFIG}).then(ip => dns.promises.lookupService(ip.address, 80)).catch(e => e.code);
    console.log('node', name, found, await dns.promises.resolveCname(name).catch(e => e.code));
  }
})();
END
cat >Lookup.java <<'END'
class Lookup {
    public static void main(String[] names) {
        for (String name : names) {
            try {
                System.out.println("java " + java.net.InetAddress.getByName(name).getCanonicalHostName());
            } catch (java.net.UnknownHostException e) {
                System.out.println("java " + e);
            }
        }
    }
}
END
javac Lookup.java
cat >lookup.go <<'END'
package main
import ("fmt"; "net"; "os")
func main() {
	for _, name := range os.Args[1:] {
		canonical, _ := net.LookupCNAME(name)
		_, err := net.LookupHost(name)
		fmt.Println("go", canonical, err != nil && err.(*net.DNSError).IsNotFound)
	}
}
END
if command -v go >/dev/null; then CGO_ENABLED=0 HOME=$work go build lookup.go; else without "Go's resolver: go is not installed"; fi
cd ..

say "an office with BIND and Kerberos, and a laptop in a hotel"
machine hotel ''
for name in server laptop gateway; do
  machine $name '10.0.1.2 ziti.example.com'
  link hotel $name "10.0.$((${#machines[@]} - 1))"
done
machine office ''
link gateway office 192.168.50
on hotel 'echo 1 >/proc/sys/net/ipv4/ip_forward; echo 1 >/proc/sys/net/ipv6/conf/all/forwarding'
for address in 192.168.50.{10,11,53}/24 'fd50::10/64 nodad'; do on office "ip address add $address dev eth0"; done
on gateway 'ip address add fd50::1/64 dev to-office nodad'
resolver() { printf 'nameserver %s\n%s\n' "$2" "${3:-}" >"$1/etc/resolv.conf"; } # MACHINE SERVER [LINE]
echo "127.0.1.1 gateway.$zone" >>gateway/etc/hosts
resolver gateway 192.168.50.53
resolver office 192.168.50.53 "search $zone home.example"
resolver laptop 10.0.2.1 "search $zone home.example"
printf 'large TXT %0250d\n' {1..150} >>names/corp.zone
cat >root.zone <<END
\$TTL 3600
. SOA ns.$zone. admin.$zone. 1 3600 600 86400 300
. NS ns.$zone.
ns.$zone. A 192.168.50.53
vm.hosting.example. A 192.168.50.11
wiki.hosting.example. CNAME vm.hosting.example.
intranet.home.example. A 192.0.2.80
80.2.0.192.in-addr.arpa. PTR intranet.home.example.
END
{ head -n 3 root.zone | sed 's/^\. /@ /'; printf '%s\n' "10 PTR app1.$zone." '11 PTR vm.hosting.example.'; } >reverse.zone
cat >named.conf <<END
options { directory "$work"; pid-file none; session-keyfile none; dnssec-validation no; empty-zones-enable no; max-records-per-type 0; };
controls { };
zone "." { type primary; file "root.zone"; };
zone "50.168.192.in-addr.arpa" { type primary; file "reverse.zone"; };
zone "$zone" { type primary; file "names/corp.zone"; };
END
serve named ' running$' on office "exec named -g -n 1 -c $work/named.conf"
serve dnsmasq started on hotel 'exec dnsmasq -d -C /dev/null -R -h --host-record=intranet.home.example,printer.home.example,192.0.2.80 --address=/#/'
cat >krb5.conf <<END
[libdefaults]
  default_realm = CORP.EXAMPLE.COM
[realms]
  CORP.EXAMPLE.COM = {
    database_name = $work/principals
    key_stash_file = $work/stash
  }
END
kdb5_util create -s -P "$RANDOM$RANDOM" >/dev/null
for principal in alice HTTP/app1.$zone HTTP/vm.hosting.example; do kadmin.local addprinc -randkey "$principal"; done
kadmin.local ktadd -k alice.keytab alice >/dev/null
serve kdc starting on office 'exec krb5kdc -n'
start web on office 'exec python3 -m http.server 8000 --bind ::'

admin() { on server "ziti-pekko $1" </dev/null; }
up() { serve "$1" '^Connected as' on "$1" "echo \$\$ >pid; exec ziti-pekko up --home tunneler ${2:-}"; } # MACHINE [TOKEN]
halt() { # MACHINE [SIGNAL]
  kill "${2:--TERM}" "$(<"$1/pid")"
  await "the end of $1" have_exited "$(<"$1/pid")"
}
prints() { [ "$(on "$1" "$2" 2>&1 | tee /dev/stderr)" = "$3" ]; } # MACHINE SCRIPT OUTPUT
check() { prints "$@" 2>check.out || fail "'$2' prints '$(<check.out)' on $1 (expected: '$3')"; }
reaches() { on laptop "curl -sf -m 10 -o /dev/null http://$1:8000/"; }
ticket() { on "$1" "kinit -k -t $work/alice.keytab alice; kvno -S HTTP $2" | sed 's/@.*//'; } # MACHINE HOST
serve server '^The server is running' on server 'exec ziti-pekko server --home net --address ziti.example.com:1280'
for name in gateway laptop; do up $name "$(admin "invite $name" | grep -o 'eyJ[^ ]*' | head -n 1)"; done
admin "expose corp --on gateway --to '*.$zone' --except secret.$zone --allow laptop"
admin 'expose office --on gateway --to 192.168.50.0/24 --allow laptop'
admin 'expose wiki --on gateway --to wiki.hosting.example:8000 --name wiki.hosting.example --allow laptop'
for name in app.$zone 192.168.50.10 wiki.hosting.example; do await "$name" reaches "$name"; done

compare() { # [PATTERN-OF-ANSWERS-TO-SKIP]
  for name in office laptop; do on $name "$work/names/ask.sh" | grep -vE "${1:-^$}" >$name.answers; done
  diff office.answers laptop.answers | cut -c -200 || fail "the laptop gets other answers than the office"
  for name in app.$zone www.$zone second.$zone cloud.$zone wiki.hosting.example 192.168.50.10; do
    ticket office "$name" | grep HTTP/ >office.ticket || fail "the office gets no ticket for $name"
    ticket laptop "$name" | diff office.ticket - || fail "the laptop gets another ticket for $name, or none"
  done
  for name in {www,second,six,cloud}.$zone $zone; do reaches "$name" || fail "$name is out of reach"; done
}
say "both get the same answers and tickets"
await "the alias" prints laptop "$work/names/glibc app" "app1.$zone app1.$zone"
compare
[ "$(grep -c 'TXT large.* IN TXT' office.answers)" = 150 ] || fail "the office's own answers are wrong"
cut -c -150 laptop.answers | grep -v 'TXT large'

say "what must differ"
check laptop "dig +noall +answer cloud.$zone | awk '{ print \$1, \$4, (\$2 <= 60), (\$5 ~ /^100\\./) }'" "cloud.$zone. A 1 1"
check laptop "dig +noall +answer brief.$zone | awk '{ print (\$2 <= 20) }'" 1
check laptop "dig +short AAAA six.$zone; dig +short TXT secret.$zone; dig +short vm.hosting.example" ''
check laptop "dig +short HTTPS app1.$zone" '1 . alpn="h2"'

say "lookups are no destinations"
expect server 'ziti-pekko history --service corp' 'to udp:resolver:0'
expect server 'ziti-pekko unused --service corp -o proposal.yml' '^corp-dns '
! grep resolver server/proposal.yml || fail "the proposal has a service for lookups"

say "a zone's proposal keeps its aliases and SRV records"
admin 'apply proposal.yml' >/dev/null
await "the end of an unused port" on laptop "! dig +tcp +time=2 +tries=1 @app1.$zone $zone"
await "an alias" reaches www.$zone
compare "^(HTTPS|ANY) app1"
check laptop "dig +short TXT secret.$zone" ''
mapfile -t proposed < <(sed -n 's/^  \([^ ]*\):$/\1/p' server/proposal.yml | grep -vx corp)
admin 'expose corp --add --allow laptop' >/dev/null
for name in "${proposed[@]}"; do admin "unexpose $name" >/dev/null; done
await "the whole zone" on laptop "dig +tcp +time=2 +tries=1 @app1.$zone $zone"

say "a single name is an alias once its service has the canonical name too"
check laptop "$work/names/glibc wiki.hosting.example" 'wiki.hosting.example vm.hosting.example'
admin 'expose wiki --add --name vm.hosting.example'
await "the second name" prints laptop "$work/names/glibc wiki.hosting.example | cut -d ' ' -f 1" vm.hosting.example
reaches wiki.hosting.example

say "a record does not open the host's own servers"
on gateway 'ip address add 169.254.7.7/32 dev lo'
start own on gateway 'exec python3 -m http.server 8000'
await "the host's own name" reaches gateway.$zone
for name in {own,blocked,link}.$zone; do ! reaches "$name" || fail "$name leads to the host's own server"; done
expect laptop "ziti-pekko explain corp --address own.$zone:8000 || true" 'target .*loopback.*--allow-local-target'

say "while the host is away, its last answers stand, and no name is invented"
check laptop "$work/names/glibc www.$zone" "app1.$zone app1.$zone"
halt gateway
check laptop "$work/names/glibc www.$zone" "app1.$zone app1.$zone"
check laptop "dig unseen.$zone | grep -o SERVFAIL" SERVFAIL
for program in glibc musl; do check laptop "$work/names/$program printer | cut -d ' ' -f 1" printer.home.example; done
up gateway "--allow-local-target own.$zone"
await "the host's return" on laptop "dig unseen.$zone | grep NXDOMAIN"
await "the name that the owner has allowed" reaches own.$zone

say "the same through systemd-resolved"
# shellcheck disable=SC2016 # The machine's shell expands it.
on laptop 'mkdir -p /run/etc /run/work /run/dbus /run/systemd; umount /etc/resolv.conf
  mount -t overlay etc -o lowerdir=/etc,upperdir=/run/etc,workdir=/run/work /etc; systemd-sysusers; systemd-machine-id-setup
  printf "[Resolve]\nDNSSEC=no\nLLMNR=no\nFallbackDNS=\n" >/etc/systemd/resolved.conf' >/dev/null 2>&1
serve bus unix: on laptop 'exec dbus-daemon --system --nofork --nopidfile --print-address'
start resolved on laptop 'exec /usr/lib/systemd/systemd-resolved'
await "systemd-resolved" on laptop "resolvectl dns eth0 10.0.2.1; resolvectl domain eth0 $zone home.example"
on laptop "printf 'nameserver 127.0.0.53\nsearch $zone home.example\n' >/etc/resolv.conf; echo 'hosts: files resolve [!UNAVAIL=return] dns' >/etc/nsswitch.conf"
halt laptop
up laptop
await "the registration" on laptop 'resolvectl domain ziti-dns | grep 50.168.192'
await "the alias" prints laptop "$work/names/glibc www.$zone" "app1.$zone app1.$zone"
compare

say "the laptop moves to a network with IPv6 only"
on hotel 'ip address add 2001:db8:1::1/64 dev to-server nodad; ip address add 2001:db8:2::1/64 dev to-laptop nodad'
on server 'ip address add 2001:db8:1::2/64 dev eth0 nodad; ip route add default via 2001:db8:1::1'
on laptop 'ip -4 address flush dev eth0; ip address add 2001:db8:2::2/64 dev eth0 nodad; ip route add default via 2001:db8:2::1
  echo 2001:db8:1::2 ziti.example.com >>/etc/hosts; sed -i /^10/d /etc/hosts; resolvectl dns eth0 2001:db8:2::1'
await "a connection over IPv6" reaches app.$zone
compare
on laptop 'ziti-pekko status'
halt laptop -KILL
await "the cleanup" prints laptop "ip -4 -brief address | awk '{ \$2 = \"\"; print }'" 'lo  127.0.0.1/8'

say "OpenZiti's tunnelers keep their own answers"
on laptop 'ip address add 10.0.2.2/24 dev eth0; ip route add default via 10.0.2.1; resolvectl dns eth0 10.0.2.1'
admin 'expose corp --add --no-verified'
theirs() { serve "$1" . on "$1" "echo \$\$ | tee pid; exec $2 -i tunneler/identities/*.json"; } # MACHINE COMMAND
works() { # NAME-SERVER
  await "an SRV record" prints laptop "dig +short @$1 SRV _ldap._tcp.$zone" "0 5 389 app1.$zone."
  await "a connection" on laptop "curl -sf -m 10 --resolve www.$zone:8000:\$(dig +short @$1 www.$zone | tail -n 1) http://www.$zone:8000/"
  [ "$1" != 127.0.0.153 ] || await "a new name" prints laptop "dig +short @$1 new$RANDOM.$zone | cut -c -4" 100.
  await "an alias with its own address" prints laptop "dig +short @$1 www.$zone | cut -c -4" 100.
  halt laptop
}
hosts=()
[ -z "$ZITI_PEKKO_OPENZITI" ] || hosts+=("'$ZITI_PEKKO_OPENZITI' tunnel host")
if [ -n "$ZITI_PEKKO_EDGE_TUNNEL" ]; then
  hosts+=("'$ZITI_PEKKO_EDGE_TUNNEL' run-host")
  theirs laptop "'$ZITI_PEKKO_EDGE_TUNNEL' run"
  works 100.64.0.2
fi
for host in "${hosts[@]}"; do
  halt gateway
  theirs gateway "$host"
  up laptop
  works 127.0.0.153
done
[ ${#hosts[@]} = 2 ] || without "OpenZiti's tunnelers: ZITI_PEKKO_OPENZITI or ZITI_PEKKO_EDGE_TUNNEL is not set"
say "the laptop learns what the office learns"
