### date reads relative days
date -u -d '2024-01-31 +1 month' +%F; date -u -d '2024-03-01 -1 day' +%F; date -u -d '2024-01-01 12:00 +2 hours' +%T; date -u -d '2024-01-01 2 days ago' +%F; date -u -d '@0'; date -u -d '@0' +%s; date -d '2024-02-30'; echo $?
### date compares with now
a=$(date +%s -d 'yesterday'); b=$(date +%s); echo $(((b - a) / 3600)); a=$(date +%s -d '+2 days'); echo $(((a - b) / 3600)); a=$(date -d 'tomorrow' +%s); echo $(((a - b) / 3600)); a=$(date -d '1 hour ago' +%s); echo $(((b - a) / 60)); a=$(date -d 'next week' +%s); echo $(((a-b)/86400)); date -d 'now' > /dev/null; echo $?; date -d 'today 00:00' +%T; date -d 'last monday' +%u%T; date -d 'next friday' +%a; date -d '-30 minutes' >/dev/null; echo $?
### date prints formats
date -u -d '2024-01-02T03:04:05Z'; date -u -d '2024-01-02 03:04:05' --iso-8601=seconds; date -u -d '2024-01-02' -Is; date -u -d '2024-01-02' -R; date -u -d '2024-01-02' --rfc-3339=seconds; date -u -d '2024-01-02' +%Y%m%d; date -u -d '2024-01-02' -I; date -u -d '2024-01-02' '+%A %d %B %j %U %V %s %N %3N'; date -u -d 'Jan 2 2024 3pm' +%FT%T; date -u -d '2 Jan 2024' +%F; date -u -d '01/02/2024' +%F; date -u -d 'Tue, 02 Jan 2024 03:04:05 +0100' +%FT%TZ; date -u -d '2024-01-02T03:04:05+02:00' +%T; date -u -d '20240102' +%F
### date fails
date -d nonsense; echo $?; date foo; echo $?; date --nope; echo $?
### timeout ends commands
timeout 0.1 sleep 5; echo $?; timeout 5 true; echo $?; timeout 1 nope; echo $?; timeout; echo $?; timeout x true; echo $?; timeout -s KILL 0.1 sleep 5; echo $?; timeout 0.1 sh -c 'trap "" TERM; sleep 0.3'; echo $?
### sleep fails
sleep; echo $?; sleep x; echo $?; sleep 0.01; echo $?; sleep 0.01 0.01
### env runs commands
env -i A=1 env; env A=2 sh -c 'echo $A'; env nope; echo $?; env -u HOME sh -c 'echo [$HOME]'; env --nope; echo $?; printenv NOPE; echo $?
### id and groups
id -u; id -un; id nouser; echo $?; whoami; id -g; id -gn
### kill fails
kill 999999; echo $?; kill -l 9; env kill 999999; echo $?; kill; echo $?; kill abc; echo $?
### nproc and uname
nproc > /dev/null; echo $?; uname; uname -o; uname -m; uname -s; uname --nope; echo $?; uname -sm; uname x; echo $?
### which says nothing
which nope; echo $?; which sh; command -v ls; type nope; echo $?; type cd; command -v nope; echo $?; which; echo $?
### unknown programs
nope; echo $?; ./nope; echo $?; sh -c nope; echo $?; /x/y; echo $?; mkdir d; ./d; echo $?; printf x > f; ./f; echo $?
### dash has no arrays and no source
source f; echo $?; [[ a = a ]]; echo $?
### dash's syntax errors
sh -c 'if'; echo $?; sh -c 'a=(1 2)'; echo $?; sh -c 'echo "x'; echo $?; sh -c 'fi'; echo $?; sh -c 'echo a; }'; echo $?; sh -c 'echo ${x!}'; echo $?
### dash's echo knows escapes
echo 'a\nb'; echo -e 'a\tb'; echo -n x; echo; echo 'a\c'; echo
### dash's errors
cd x; echo $?; cat < x; echo $?; shift 5; echo never
### dash's conditions
[ 1 -eq a ]; echo $?; [ a = ; echo $?; [ a == a ]; echo $?; [ 1 = 1; echo $?; test a b; echo $?
### dash's variables
sh -uc 'echo $x'; echo $?; sh -c 'readonly a=1; a=2'; echo $?; sh -c 'echo ${x:?gone}'; echo $?; sh -c 'export 1a=2'; echo $?; sh -c '. ./x'; echo $?; sh -c 'exit x'; echo $?; sh -c 'set -Z'; echo $?; sh x; echo $?; sh -ec 'false; echo no'; echo $?
### dash has ranges and substitutions of POSIX only
echo {1..3}; a=hello; echo ${a#he} ${a%lo} ${#a}; echo ${a/l/L}; echo never
### dash ignores what bash has
let a=1; echo $?; help; echo $?; set -o pipefail; echo never
### dash reads
printf 'a b\n' | { read x y; echo "$y $x"; }; read -p x y </dev/null; echo $?; read -r x <<EOF
q\w
EOF
echo "$x"; type read; ulimit -n > /dev/null; umask; local x; echo $?
### free has a table
free | head -n 1; free -m | head -n 1; free -h | head -n 1 ; free | wc -l; free | cut -c1-8 | tail -n 2
### ps of procps
ps -p 999999 > x; echo $?
for o in aux -ef '' '-eo pid,comm' -ejH '-eo pid,ppid,cmd,%mem,%cpu --sort=-%mem' -e '-u root' auxf -eLf; do ps $o | head -n 1 | tr -s ' '; done
ps -o pid= -p 1 | tr -d ' '; ps -p 1 -o user=
### nice and nohup
nohup; echo $?; nohup true; echo $?; nice nope; echo $?
### lscpu and others start
lscpu | head -n 1; who; echo $?
### printf of the tool
env printf '%s-%d\n' a 5; printf '%s\n' a b; printf '%d\n' x; echo $?; printf; echo $?
### getent finds accounts
getent passwd root | cut -d: -f1; getent passwd nouser; echo $?; getent hosts localhost | awk '{print $2}'
### su without an account
su nouser; echo $?; su -c 'echo hi' root; su - root -c 'pwd'; su root -c 'id -u'
### hostname and tty
tty; echo $?; tty -s; echo $?
### versions
ls --version | head -n 1; grep --version | head -n 1; sed --version | head -n 1; tar --version | head -n 1; bash --version | head -n 1; find --version | head -n 1; cat --version | head -n 1; diff --version | head -n 1; gzip --version | head -n 1; xargs --version | head -n 1
### gzip fails
gzip x; echo $?; echo a > f; gzip f; ls; gunzip f.gz; ls; gunzip f; echo $?; echo b > g; gzip -k g; ls; gzip g; echo $?; zcat g.gz; echo x | gunzip; echo $?
