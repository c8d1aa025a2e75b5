### env runs commands with another environment
env -i A=1 B=2 env; env -i A=1 sh -c 'echo $A'; A=5 env -u A sh -c 'echo ${A-unset}'; env A=1 nosuchprogram; echo $?; env -i; env -u 2>/dev/null; echo $?
### sleep accepts units
sleep 0; sleep 0.01s; sleep x; echo $?; sleep 2>/dev/null; echo $?; sleep 0 0
### timeout ends slow commands
timeout 0.1 sleep 3; echo $?; timeout 3 true; echo $?; timeout 3 false; echo $?; timeout -s KILL 0.1 sleep 3; echo $?; timeout 3 nosuchprogram; echo $?; timeout x true; echo $?; timeout 1 2>/dev/null; echo $?
### kill sends signals
sleep 9 & kill $!; wait $!; echo $?; sleep 9 & kill -9 $!; wait $!; echo $?
### kill reports errors
env kill; echo $?; env kill 999999; echo $?; env kill x; echo $?; env kill -FOO 1; echo $?; killall nosuchprogram; echo $?; pidof nosuchprogram; echo $?
### id and whoami
id -u; id -g; id -un; id -gn; whoami; id nosuchuser; echo $?; id -u root
### date formats times
for t in 0 1 86399 951782400 1234567890 1600000000 1709164800; do date -u -d @$t; date -u -d @$t '+%Y-%m-%d %H:%M:%S %a %A %b %B %j %U %W %V %u %w %y %C %e %k %I %l %p %s %Z %z %D %F %T %R %r %%'; done
### date reads times
date -u -d '2020-02-29 12:34:56' +%s; date -u -d '2020-02-29 12:34' +%s; date -u -d 2020-02-29 +%s; date -u -d 202002291234.56 +%s; date -u -d nonsense; echo $?; date -u -d @0 -Iseconds; date -u -d @0 -I; date -u -d @0 -R; date -u -d @0 -Iminutes; date -u -d '2021.03.04-05:06:07' +%s; date -u -d @5 +%-S; date -u -d @5 +%_H
### yes repeats a line
yes | head -n 2; yes a b | head -n 1
### time measures a command
env time true 2>&1 | cut -f 1; env time false 2>/dev/null; echo $?
### uname and hostname
uname; uname -s; uname -m; uname -o; uname -so; test "$(uname -n)" = "$(hostname)"; echo $?
### a script can be a program
printf '#!/bin/sh\necho "$0 $1"\n' > s; chmod +x s; ./s 1; printf 'echo plain $1\n' > p; chmod +x p; ./p 2; chmod -x p; ./p; echo $?; ./missing; echo $?; nosuchprogram; echo $?; printf '#!/missing/sh\n' > q; chmod +x q; ./q; echo $?; mkdir d; ./d; echo $?
### a pipe ends its writer
yes | head -n 1; (yes; echo $? >&2) | head -n 1; sh -c 'yes | true'; echo $?
### exit codes of signals
sh -c 'kill -TERM $$'; echo $?; sh -c 'kill -KILL $$'; echo $?; (kill -TERM $$) 2>/dev/null; echo never
