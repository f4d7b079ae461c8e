#!/usr/bin/env bash
# Prints what this machine learns about the office's names, without what must differ: addresses, TTLs and the order of records.
set -uo pipefail
export LC_ALL=C
zone=corp.example.com
cd "$(dirname "${BASH_SOURCE[0]}")" || exit

query() { # NAME TYPE [OPTION...]
  dig +noall +comments +answer +nottlid "${@:3}" "$1" "$2" | sed -E '/status:/ s/.*status: ([[:upper:]]+).*/\1/; /^(;|$)/d
    s/[[:space:]]+/ /g; s/ IN A [0-9.]+$/ has an address/; s/ ipv4hint=[0-9.]+//' | sort | sed "s/^/$2 ${1//\\/}: /"
}
for name in app1 app www second brief x.dev dangling gone _tcp a.old; do query "$name.$zone" A; done
query loop.$zone A +noanswer
query "WWW.${zone^^}" A | tr '[:upper:]' '[:lower:]' | sort
for name in app1 www gone; do query "$name.$zone" AAAA; done
for name in app1 app www; do query "$name.$zone" CNAME; done
for type in A SOA NS MX TXT CAA; do query $zone $type; done
for type in TXT SSHFP HTTPS MX ANY; do query app1.$zone $type; done
for question in 'old DNAME' 'www TXT' 'gone TXT' 'large TXT' '_ldap._tcp SRV' '_kerberos URI' '_dns.ns SVCB' 'sip NAPTR' '_ipp._tcp PTR' 'My\032Printer._ipp._tcp SRV'; do
  query "${question% *}.$zone" "${question#* }"
done
query _ldap._tcp.$zone SRV +additional +tcp | grep "app1.$zone. has"
query gone.$zone A +authority
for address in 10.50 99.50; do query $address.168.192.in-addr.arpa PTR; done
for type in SOA NS; do query 50.168.192.in-addr.arpa $type; done
query 10.50.168.192.in-addr.arpa SOA +authority

for name in {app1,app,www,gone}.$zone app intranet; do
  for program in ./glibc ./musl; do echo "$program $name: $($program "$name")"; done
  echo "getent $name: $(getent ahosts "$name" | awk 'NR == 1 { print $3 }')"
done
names=({www,gone}."$zone")
node lookup.js "${names[@]}"
java -XX:TieredStopAtLevel=1 Lookup "${names[@]}"
# For a chain, Go returns whichever alias it gets first.
[ ! -x lookup ] || GODEBUG=netdns=go ./lookup {app,gone}.$zone
