### test examines files
touch empty; echo a > full; mkdir dir; mkfifo pipe; ln -s full link; ln -s none broken; touch special; chmod 7755 special; chown 5:5 empty
t() { for name in empty full dir pipe link broken special none; do test $1 $name && printf '%s ' $name; done; echo; }
for operator in -e -f -d -p -S -b -c -s -u -g -k -O -G -L -h -r -w -x; do printf '%s: ' $operator; t $operator; done
touch -d @100 empty; touch -r empty same; ln full hard
for pair in 'empty full' 'full empty' 'empty same' 'full hard' 'full link'; do set -- $pair; for operator in -nt -ot -ef; do test $1 $operator $2; printf $?; done; echo; done
test none -ef none; echo $?
test -t 0; echo $?
### test compares texts and numbers
for pair in '1 2' '2 2' '3 2' '-1 +1'; do set -- $pair; for operator in -eq -ne -lt -le -gt -ge = != '<' '>'; do test $1 "$operator" $2; printf $?; done; echo; done
t() { test "$@"; printf $?; }
t; t ''; t a; t !; t ! ''; t ! a; t -n; t -z ''; t ! -z ''; t = = =; t ! = !; t ! a = a; t ! a = b; echo
t a -a ''; t '' -a a; t a -o ''; t '' -o ''; t a -o '' -a ''; t \( a -o '' \) -a ''; t ! ! a -a a; t ! '' -a ! ''; echo
t -n = -n -a a; t ' 1 ' -eq 1; echo
test a == a
test a b; echo $?
test a = b c; echo $?
test a =; echo $?
test \( a; echo $?
test a -a b -a; echo $?
test a -eq 1; echo $?
test '' -eq 1; echo $?
[ a; echo $?
[; echo $?
env test a = a
env test 1 -eq x; echo $?
env [ a ]
### printf formats numbers and texts
printf '[%5d] [%-5d] [%05d] [%+d] [% d] [%.3d] [%05.3d] [%05d] [%+u]\n' 1 2 3 4 5 6 7 -8 9
printf '%x %X %#x %#X %#x %o %#o %#o %u\n' 255 255 255 255 0 8 8 0 1
printf '%d %d %d %d\n' 0x1f 010 "'A" -0
printf '[%*d] [%*d] [%.*f] [%.*f] [%.f]\n' 4 1 -4 2 1 2.25 -1 1 2.5
printf '%e %E %g %G %g %g %g %g %#g %.0g\n' 1234.5 0.001 100000 1000000 0.0001 0.00001 0 1.50 1.5 26
printf '[%+.1f] [% .1f] [%08.2f] [%-8.2f] [%#.0f] [%#.0e] [%f]\n' 1 1 -1.5 1.5 3 3 -0.0
printf '%.0f %.0f %.0f %.1f %.2f %.1f\n' 0.5 1.5 2.5 0.25 0.125 1e21
printf '%f %f\n' 0x10 "'a"
printf '[%.2s] [%5s] [%-5s] [%c] [%3c] [%s]\n' abc a b xyz q
printf '%b never\n' 'a\cb' more; echo
printf '%s-%s\n' a b c
printf 'plain\n' extra
printf -- '\101\\ 100%%\n'
printf '%d\n' 9223372036854775807 -9223372036854775808
printf '%u\n' 18446744073709551615
printf '%d\n' x; echo $?
printf '%f\n' x; echo $?
printf 'a%yb\n'; echo $?
printf; echo $?
env printf '%s %03d\n' a 1
env printf -- '%s\n' a
env printf '%d\n' x; echo $?
{ env printf; } 2>/dev/null; echo $?
### echo decodes backslashes
echo -n a; echo -e 'b\tc'; echo -E 'd\te'
echo -Ee 'a\tb'
echo -x a
echo a -n
echo -e 'a\cb'; echo
echo -e '\0101\x41\q'
echo 'a\cb'; echo
echo $'a\x41\101\'\"\q'
### read splits and limits its input
echo ' a  b  c ' | { read x y; echo "[$x] [$y]"; }
echo 'a:b::c:' | { IFS=: read w x y z; echo "[$w] [$x] [$y] [$z]"; }
echo 'a : b : c :' | { IFS=': ' read x y; echo "[$x] [$y]"; }
echo 'a:b :' | { IFS=': ' read x y; echo "[$x] [$y]"; }
printf 'a\\\nb\\ c d\n' | { read x y; echo "[$x] [$y]"; }
printf 'a\\\\\nb\n' | { read x; printf '%s\n' "$x"; }
printf 'a\\\nb\n' | { read -r x; printf '%s\n' "$x"; }
echo ' a b ' | { read; echo "[$REPLY]"; }
echo abcdef | { read -n 2 x; read -n3 y; echo $x $y; }
printf 'a,b' | { read -d , x; echo $? $x; read -d , x; echo $? $x; }
printf 'a b\0c' | { read -d '' x; echo $x; }
printf 'a\0b\n' | { read x; echo $x; }
echo a | { read -p prompt -- x; echo $x; }
echo a > f; read -u 3 x 3< f; echo $x
echo a | { read -t 5 x; echo $? $x; }
printf a | { read -t 5 x; echo $? $x; }
sleep 0.3 | { read -t 0.1 x || echo late; }
read -t 0 < f
read -u 7 x; echo $?
read -z x < f; echo $?
read -n; echo $?
read 1x < f; echo $?
### getopts reads one option after the other
g() { letters=$1; shift; OPTIND=1; while getopts "$letters" option "$@"; do printf '%s=%s@%s ' "$option" "$OPTARG" $OPTIND; done; echo "end $option $OPTIND"; }
g ab:c -a -b x -c rest
g ab:c -acbx -- -a
g ab:c -ab x - -a
g a -z -a
g a: -a
g :a: -z -a
set -- -a -b; OPTIND=1; getopts ab option; getopts ab option; echo $option $OPTIND
(getopts a); echo $?
### set lists and switches options
(set -eu; set -o | grep -E '^(errexit|nounset|noglob)' | tr -s ' \t' ' ' | sort)
(set -f; set +o | grep -E 'noglob|errexit' | sort)
(set -Cf; set +C; echo $-)
(set -o noglob -- a b; echo $# *; set +o noglob; echo $#)
(set a b; set -; echo $#; set - c; echo $@; set --; echo $#)
(set -x; set -; echo quiet)
(set -Z; echo continues); echo $?
(set -o pipefail; (exit 3) | (exit 4) | true; echo $?; (exit 3) | (exit 5); echo $?)
(set -a; a=1; set +a; b=2; env | grep '^[ab]=')
zz="it's"; set | grep ^zz=
(set -x; a='b c' true if '' "it's" x=y)
(PS4='> '; set -x; a=1)
### alias, type and hash describe names
alias one='echo 1' two="it's"; alias one two
alias | sort
alias none; echo $?
unalias two none; echo $?
unalias -a; alias
f() { :; }; type if cd export
type none; echo $?
command -v f if cd
command -v none; echo $?
command -V cd
mkdir bin; echo 'echo mine' > bin/mine; touch bin/plain; chmod +x bin/mine; PATH=$PWD/bin:$PATH; type mine; command -v bin/mine; mine
(cd bin; PATH=:$PATH; mine)
hash cd mine; hash -r
hash none; echo $?
echo() { printf 'function\n'; }; command echo a; command -- echo b; command -p echo c; command; unset -f echo
### umask and ulimit remember their values
umask 027; umask; umask -S
umask u=rw,g+w,o+r; umask
umask a-w; umask
umask =rx
umask 022; umask x; echo $?
(ulimit -n 100; ulimit -n; ulimit -Sn)
(ulimit -f; ulimit; ulimit -f 100; ulimit)
(ulimit -c 0; ulimit -a | grep -e '(-c)')
ulimit -Z; echo $?
{ ulimit -n x; } 2>/dev/null; echo $?
times | wc -l
### cd follows logical paths
mkdir -p a/b lib/c; ln -s a/b l; touch f
cd l; pwd; pwd -P; cd ..; pwd
cd -P l; pwd; cd -; echo $OLDPWD
cd -L -- l; pwd; cd; pwd
CDPATH=:$HOME/lib; cd c; cd; cd a; cd; cd ./c; echo $?
unset CDPATH; cd f; echo $?
cd -z; echo $?
cd a b; cd
(unset HOME; cd)
echo ~ ~/a ~root ~no-user a~ "~" ~"/a"; x=~/a:~:b~; echo $x
### export, readonly and local change attributes
export A=1 B; export -p | grep -E ' (A|B)(=|$)'
readonly R='a"b' S; readonly | grep -E ' (R|S)(=|$)'
(R=2; echo continues); echo $?
(unset R; echo continues); echo $?
(export 1a; echo continues); echo $?
(unset 1a; echo continues); echo $?
(unset -z a; echo continues); echo $?
(local a; echo continues); echo $?
export -n A; env | grep -c ^A=; echo $?
f() { local A=2 C; export C=3; env | grep '^[AC]=' | sort; }; export A=1; f; echo $A $C
f() { echo function; }; unset f; f
g() { echo function; }; g=1; unset g; g; unset -f g; g; echo $?
set -- a b c; shift 2; echo $@; shift 0; shift 1; echo $#
(shift 1; echo $?)
(shift x; echo continues); echo $?
let a=2 a-2; echo $?
let a=0 a+1
let; echo $?
a=1; a=2 eval 'echo $a'; echo $a; a=3 true; echo $a; a=$a$a env | grep ^a=
### parameters are cut, replaced and converted
v=abcabc; echo ${v#*b} ${v##*b} ${v%b*} ${v%%b*} ${v#x} ${v%x*} ${v%bc} ${v#ab} "[${v%%*}]" ${v%*}
(echo ${v/b/X} ${v//b/X} ${v/b} ${v//[ac]/} ${v/b*/X} ${v/x/X})
(echo ${v/#a/X} ${v/#b/X} ${v/%c/X} ${v/%b/X})
(echo ${v:2} ${v:1:2} ${v: -2} ${v:1:-1} "[${v:6}]" "[${v:7}]" "[${v: -7}]" ${v: -6} "[${v:2:0}]")
e=; echo "${e-a}|${e:-b}|${e+c}|${e:+d}|${n-e}|${n+f}|${v:+g}|${n=h}|${e:=i}|$n$e"
(echo ${none?}); echo $?
(e=; echo ${e:?}); echo $?
(echo ${none?my message}); echo $?
(echo ${1=a}); echo $?
(set --; echo "${*:-empty}"; printf '[%s]' "${@+set}" "$@" "$*"; echo)
(echo "${!-no job}"; true & echo ${!:+job})
(IFS=:; set -- a b; x=$*; echo "$x")
(IFS=:; set -- a b; y=$@; echo "$y $*"; v=:a::b:; printf '[%s]' $v; echo)
(IFS=' :'; v=' a : b  c:: '; printf '[%s]' $v; echo)
(set -- 'a ' '' ' b'; printf '[%s]' $@ "$@" x$@y; echo)
### patterns match sets, classes and groups
m() { pattern=$1; shift; for text in "$@"; do case $text in $pattern) printf 1;; *) printf 0;; esac; done; echo; }
m '[b-d]' a b d e; m '[!b-d]' a b; m '[]a]' ']' a b; m '[a-]' a - b; m '[a' '[a' a
m '[^a]' a b
m '[\]]' ']' '\'; m '[a-\c]' b d; m 'a\*' 'a*' ab
for class in alnum alpha blank cntrl digit graph lower print punct space upper xdigit; do m "[[:$class:]]" a G 1 ' ' '!' '	'; done
m '*a*b' ab aab ba abab; m 'a?*' a ab; m '**' ''
mkdir -p d/e; touch a.c b.c .h d/x; echo *.c */ */x */none d/* [ab].? "*".c ./d/*/
echo .h* \.h*; echo ?h
### double brackets test patterns and expressions
t() { eval "[[ $1 ]]"; printf $?; }
t 'abc == a*'; t 'abc != a*'; t 'abc =~ ^a.c$'; t 'abc =~ x'; t '-n a && -z a'; t '-z a || a'; t '! a'; t '! ! a'; t "''"; echo
(re='('; [[ a =~ $re ]] 2>/dev/null || echo failed)
[[ a > b ]]; ls
### arithmetic has the operators of C
echo $((1 < 1)) $((1 <= 1)) $((1 > 1)) $((1 >= 1)) $((1 < 2)) $((2 > 1)) $((1 == 1)) $((1 != 1)) $((2 && 0)) $((0 || 3)) $((0 && 1)) $((!5)) $((~5))
echo $((6 & 3)) $((6 | 3)) $((6 ^ 3)) $((1 << 4)) $((-16 >> 2)) $((-7 / 2)) $((-7 % 2)) $((10 - 3 - 2)) $((1 + 2 * 3))
(echo $((2 ** 3 ** 2)) $((2 ** 0)) $((2 ** 64)) $((5--3)) $((--5)) $((1, 2)))
(echo $((2#101)) $((36#Z)) $((37#A)) $((64#_)) $((010)) $((0x1F)) $(( )))
(echo $((9223372036854775807 + 1)))
(a=5; echo $((a++)) $((++a)) $((a--)) $((--a)) $((a <<= 1)) $((a %= 4)))
(a=b; b=1+2; echo $((a * 2)))
(a=a; echo $((a))); echo $?
(echo $((2 ** -1))); echo $?
(echo $((1#1))); echo $?
(echo $((2#2))); echo $?
(echo $((65#1))); echo $?
(echo $((08))); echo $?
(echo $((1 = 2))); echo $?
{ (echo $((1 ? 2))); } 2>/dev/null; echo $?
(echo $((1 2))); echo $?
(echo $((1 @ 2))); echo $?
(echo $((1a))); echo $?
### loops and cases continue where they should
for a in 1 2; do for b in 1 2; do echo $a$b; continue 2; done; done
for a in 1 2; do while :; do break 5; done; echo never; done; break; echo after
(for a in 1; do break 0; done; echo continues); echo $?
i=0; while [ $((i += 1)) -lt 3 ] && continue; do echo never; done; echo $i; while break; do echo never; done
f() { for a in 1 2; do if return 3; then echo never; fi; done; }; f; echo $?
f() { return 257 || echo never; }; f; echo $?
f() { break; }; for a in 1 2; do f 2>/dev/null; echo $a; done
false; case a in a) ;; esac
(set -e; false || true; ! true; if false; then :; fi; false && true; f() { false; echo inside; }; f || :; (false); echo never); echo $?
### eval, exec, exit and the dot run other commands
echo 'echo $# $1; return 4; echo never' > lib; set -- outer; . ./lib a b; echo $? $1; . ./lib; echo $?
mkdir bin; echo 'echo found' > bin/lib2; (PATH=$PWD/bin:$PATH; . lib2)
(. ./none; echo continues); echo $?
(command . ./none; echo continues)
(exec -- echo a; echo never)
(exec no-program; echo never); echo $?
(exec ./lib; echo never); echo $?
(exit 257); echo $?
(false; exit); echo $?
(exit x; echo continues); echo $?
(return 3; echo continues); echo $?
./bin; echo $?
./lib/a; echo $?
''; echo $?
eval 'echo $LINENO'; echo $LINENO
### traps run at signals, errors and the end
(trap 'echo bye $?' EXIT; exit 3); echo $?
(trap 'exit 4' 0; true); echo $?
(trap 'echo a' TERM; trap '' HUP; trap "it's" 0; trap; trap - EXIT; trap 15; trap)
(trap a INT QUIT; trap 2 3; trap -- b USR1; trap)
(trap a NONE); echo $?
$0 -c 'trap "echo got; false" USR1; kill -USR1 $$; echo $?'
$0 -c 'trap "echo got" USR1; sleep 1 & (sleep 0.1; kill -s USR1 $$) & wait; echo $?'
$0 -c 'trap "echo got" USR1; (sleep 0.1; kill -10 $$) & sleep 1 & wait $!; echo $?'
$0 -c 'trap "" TERM; sh -c "kill \$\$; echo survives"; echo $?'
### jobs are listed, awaited and ended
sleep 1 & sleep 1 & sleep 1 & jobs > list; sort list | tr -s ' '; jobs -p > pids; wc -l < pids
kill %1; wait %1 2>/dev/null; echo $?
kill %-; kill -9 %+; wait
### jobs are known by their process
(exit 4) & sleep 0.1; jobs; jobs
(exit 3) & pid=$!; wait $pid; echo $?; wait $pid; echo $?
wait %9; echo $?
sleep 0.1 & fg; wait
kill -l 9 143
kill -l TERM
kill -0 $$
kill -NONE $$; echo $?
kill; echo $?
kill x; echo $?
kill %9; echo $?
### redirections open, copy and close descriptors
echo a > f; echo b >> f; cat < f; echo c 1<> f; cat f
(set -C; echo d > f; echo $?; echo e >| f; echo f > /dev/null; echo g > new; cat f new)
exec 3> g; echo a >&3; exec 3>&-; echo b >&3; cat g
{ echo out; echo error >&2; } > h 2>&1; cat h
(eval '{ echo out; echo error >&2; } >& i; cat i')
cat < none; echo $?
echo a > none/a; echo $?
echo a > ''; echo $?
mkdir d; echo a > d; echo $?
{ echo a; } < none; echo $?
(echo a) < none; echo $?
a=1 < none; echo $?
(: < none; echo continues); echo $?
echo a >&-; echo $?
(eval 'cat <(echo a) <(echo b); while read x; do echo $x; done < <(seq 2)')
(eval 'echo a | tee >(tr a b > k) >/dev/null; sleep 0.1; cat k')
### the shell takes its script from an argument, a file or its input
echo 'echo $0 $# $1; no-program' > script
$0 script a b; echo $?
$0 -- script a; echo $?
$0 none; echo $?
$0 -c 'echo $0 $1; no-program' name a; echo $?
$0 -c; echo $?
$0 -ec 'false; echo never'; echo $?
$0 -o errexit -c 'false; echo never'; echo $?
$0 -n script
$0 -v script; echo $?
echo 'echo $# $1' | $0 -s a b
printf 'if true\nthen echo a \\\nb\nfi\ncat <<E\ntext\nE\nno-program\nfalse\n' | $0; echo $?
printf 'read x\necho line\necho "[$x]"\n' | $0
printf 'echo a\nfi\necho b\n' | $0; echo $?
printf 'echo a\nif' | $0; echo $?
SHLVL=4 $0 -c 'echo $SHLVL'; PWD=/none $0 -c 'echo $PWD'; IFS=x $0 -c 'printf %s "$IFS" | od -c'
### syntax errors name the unexpected word
$0 -c 'if a; fi'; echo $?
$0 -c 'if then'; echo $?
$0 -c 'if a; then fi'; echo $?
$0 -c 'while a; done'; echo $?
$0 -c 'while do'; echo $?
$0 -c 'for a in b; done'; echo $?
$0 -c 'for 1 in a; do :; done'; echo $?
$0 -c 'for ((;;)); do break; done'; echo $?
$0 -c 'case a b'; echo $?
$0 -c 'case a in a) b'; echo $?
$0 -c '{ a'; echo $?
$0 -c '(a'; echo $?
$0 -c 'a)'; echo $?
$0 -c 'a |'; echo $?
$0 -c 'a && && b'; echo $?
$0 -c 'a >'; echo $?
$0 -c 'a > > b'; echo $?
$0 -c '! ! true'; echo $?
$0 -c 'a-b() { :; }'; echo $?
$0 -c 'a=(1)'; echo $?
$0 -c 'echo "a'; echo $?
$0 -c 'echo `a'; echo $?
$0 -c 'echo ${a'; echo $?
$0 -c 'echo $(a'; echo $?
$0 -c 'echo $((1'; echo $?
$0 -c 'echo $(echo "a)'; echo $?
$0 -c 'echo $(if)'; echo $?
$0 -c 'echo ${a;b}'; echo $?
$0 -c 'echo ${a[0]}'; echo $?
$0 -c 'echo @(a)'; echo $?
$0 -c 'cat <<< a'; echo $?
$0 -c '((echo a))'
$0 -c 'if a # comment'; echo $?
