### test examines files
touch empty; echo a > full; mkdir dir; mkfifo pipe; ln -s full link; ln -s none broken; touch special; chmod 7755 special; chown 5:5 empty
t() { for name in empty full dir pipe link broken special none; do test $1 $name && printf '%s ' $name; done; echo; }
for operator in -e -f -d -p -S -b -c -s -u -g -k -O -G -L -h -r -w -x; do printf '%s: ' $operator; t $operator; done
touch -d @100 empty; touch -r empty same; ln full hard
for pair in 'empty full' 'full empty' 'empty same' 'full hard' 'full link'; do set -- $pair; for operator in -nt -ot -ef; do test $1 $operator $2; printf $?; done; echo; done
test full -nt none
test none -ef none; echo $?
test -t 0; echo $?
### test compares texts and numbers
for pair in '1 2' '2 2' '3 2' '-1 +1'; do set -- $pair; for operator in -eq -ne -lt -le -gt -ge = != '<' '>'; do test $1 "$operator" $2; printf $?; done; echo; done
t() { test "$@"; printf $?; }
t; t ''; t a; t !; t ! ''; t ! a; t -n; t -z ''; t ! -z ''; t = = =; t ! = !; t ! a = a; t ! a = b; echo
t a -a ''; t '' -a a; t a -o ''; t '' -o ''; t a -o '' -a ''; t \( a -o '' \) -a ''; t ! ! a -a a; t ! '' -a ! ''; echo
t -n = -n -a a; t ' 1 ' -eq 1; echo
test a == a
{ test a b; } 2>/dev/null; echo $?
test a = b c; echo $?
{ test a =; } 2>/dev/null; echo $?
{ test \( a; } 2>/dev/null; echo $?
test a -a b -a; echo $?
test a -eq 1; echo $?
{ test '' -eq 1; } 2>/dev/null; echo $?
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
printf '%f %f %f %F [%05f]\n' inf -inf nan inf inf
printf '%f %f\n' 0x10 "'a"
printf '[%.2s] [%5s] [%-5s] [%c] [%3c] [%s]\n' abc a b xyz q
printf '%b|%5b|\n' 'a\0101\tb' '\n'
printf '%b never\n' 'a\cb' more; echo
printf '%s-%s\n' a b c
printf 'plain\n' extra
printf -- '\101\\ 100%%\n'
printf '%d\n' 9223372036854775807 -9223372036854775808
printf '%u\n' 18446744073709551615
printf '%d\n' x; echo $?
printf '%f\n' x; echo $?
{ printf 'a%yb\n'; } 2>/dev/null; echo $?
{ printf; } 2>/dev/null; echo $?
printf '%q %q %q\n' 'a b' '' plain
printf -v out '%03d' 7; echo $out
printf '%(%F %T)T|%12(%Y)T|%-6(%d)T|\n' 86400 0 0
env printf '%s %03d\n' a 1
env printf -- '%s\n' a
env printf '%d\n' x; echo $?
{ env printf; } 2>/dev/null; echo $?
### echo decodes backslashes
echo -n a; echo -e 'b\tc'; echo -E 'd\te'
echo -eE 'a\tb'; echo -Ee 'a\tb'; echo -x a; echo a -n
echo -e 'a\cb'; echo
echo -e '\0101\x41\q'
echo 'a\cb'; echo
echo $'a\x41\101\'\"\q'
echo $'\u0041\U00000042\e' | od -c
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
{ read -u 7 x; } 2>/dev/null; echo $?
read 1x < f; echo $?
echo 'a b c' | { read -a list; echo ${#list[@]} ${list[2]}; }
seq 5 > f; mapfile -t -s 1 -n 2 list < f; declare -p list
mapfile -t -O 3 -n 1 other < f; declare -p other
printf 'a,b,' | { readarray -d ,; declare -p MAPFILE; }
printf 'a\0b' | { mapfile -t -d '' list; declare -p list; }
mapfile -t -u 3 list 3< f; echo ${#list[@]}
{ mapfile -u 7 list; } 2>/dev/null; echo $?
### getopts reads one option after the other
g() { letters=$1; shift; OPTIND=1; while getopts "$letters" option "$@"; do printf '%s=%s@%s ' "$option" "$OPTARG" $OPTIND; done; echo "end $option $OPTIND"; }
g ab:c -a -b x -c rest
g ab:c -acbx -- -a
g ab:c -ab x - -a
g a -z -a
g a: -a
g :a: -z -a
g :a -:
set -- -a -b; OPTIND=1; getopts ab option; getopts ab option; echo $option $OPTIND
### set lists and switches options
(set -eu; set -o | grep -E '^(errexit|nounset|noglob)' | tr -s ' \t' ' ' | sort)
(set -f; set +o | grep -E 'noglob|errexit' | sort)
(set -Cf; set +C; echo $-)
(set -o noglob -- a b; echo $# *; set +o noglob; echo $#)
(set a b; set -; echo $#; set - c; echo $@; set --; echo $#)
(set -x; set -; echo quiet)
{ (set -o none; echo continues); } 2>/dev/null
{ (set -Z; echo continues); } 2>/dev/null
(set -o pipefail; (exit 3) | (exit 4) | true; echo $?; (exit 3) | (exit 5); echo $?)
(set -a; a=1; set +a; b=2; env | grep '^[ab]=')
zz="it's"; set | grep ^zz=
{ (set -x; a='b c' true if '' "it's" x=y); } 2>/dev/null
(PS4='> '; set -x; a=1)
(set -h -o posix; echo accepted)
shopt nullglob; shopt -s nullglob dotglob; shopt nullglob; shopt -q nullglob
touch .hidden; echo none* *; shopt -u nullglob; echo none*
shopt -q nullglob dotglob; echo $?
### alias, type and hash describe names
alias one='echo 1' two="it's"; alias one two
alias | sort
{ alias none; } 2>/dev/null; echo $?
{ unalias two none; } 2>/dev/null; echo $?
unalias -a; alias
f() { :; }; type if cd export
type none; echo $?
command -v f if cd
command -v none; echo $?
command -V cd
mkdir bin; echo 'echo mine' > bin/mine; touch bin/plain; chmod +x bin/mine; PATH=$PWD/bin:$PATH; type mine; command -v bin/mine; mine
command -v ./bin; echo $?
(cd bin; PATH=:$PATH; mine)
hash cd mine; hash -r
hash none; echo $?
type -t f if cd mine; type -p mine cd
type -t none; echo $?
builtin echo a; builtin
builtin mine; echo $?
echo() { printf 'function\n'; }; command echo a; command -- echo b; command -p echo c; command; unset -f echo
### umask and ulimit remember their values
umask 027; umask; umask -S
umask u=rw,g+w,o+r; umask
umask a-w; umask
umask =rx; umask -S
{ umask 022; umask x; } 2>/dev/null; echo $?
(ulimit -n 100; ulimit -n; ulimit -Sn)
(ulimit -f; ulimit; ulimit -f 100; ulimit)
ulimit -n x; echo $?
times | wc -l
### cd follows logical paths
mkdir -p a/b lib/c; ln -s a/b l; touch f
cd l; pwd; pwd -P; cd ..; pwd
cd -P l; pwd; cd -; echo $OLDPWD
cd -L -- l; pwd; cd; pwd
CDPATH=:$HOME/lib; cd c; cd; cd a; cd; cd ./c; echo $?
unset CDPATH; cd f; echo $?
cd a b; cd
(unset HOME; cd); echo $?
pushd a; pushd ../lib; dirs; pushd; popd; popd
popd; echo $?
pushd; echo $?
(HOME=/none; dirs); (HOME=; dirs)
cd a; echo ~-; cd
echo ~ ~/a ~root ~no-user a~ "~" ~"/a"; x=~/a:~:b~; echo $x
### export, readonly and local change attributes
export A=1 B; export -p | grep -E ' (A|B)(=|$)'
readonly R='a"b' S; readonly | grep -E ' (R|S)(=|$)'
(R=2; echo continues); echo $?
{ (unset R; echo continues); } 2>/dev/null
(export 1a; echo continues)
{ (unset 1a; echo continues); } 2>/dev/null
{ (unset -z a; echo continues); } 2>/dev/null
(local a; echo continues)
export -n A; env | grep -c ^A=; echo $?
f() { local A=2 C; export C=3; env | grep '^[AC]=' | sort; }; export A=1; f; echo $A $C
f() { echo function; }; unset f; f; echo $?
g() { echo function; }; g=1; unset g; g; unset -f g; g; echo $?
set -- a b c; shift 2; echo $@; shift 0; shift 1; echo $#
(shift 1; echo $?)
(shift x; echo continues)
let a=2 a-2; echo $?
let a=0 a+1
let; echo $?
a=1; a=2 eval 'echo $a'; echo $a; a=3 true; echo $a; a=$a$a env | grep ^a=
export A+=2; echo $A
### declare gives variables a type
declare -i n=1+2; n+=4; declare -p n; declare +i n; n+=1; declare -p n
declare -u up=aB; declare -l low=aB; echo $up $low
declare -rx fixed='$a'; declare -p fixed
declare -x e=1; declare +x e; declare -p e; declare unset; declare -p unset
declare -a list=(a 'b c'); declare -a list; declare -p list; declare -A map=([k]=v); declare -p map
declare -A empty=(); declare -p empty; typeset t=1; declare -p | grep '^declare -- t='
declare -p none; echo $?
f() { declare a=1; declare -g b=2; local -i c=1+1; echo $c; }; f; echo "[$a] [$b]"
g() { :; }; declare -F; declare -F g
declare -F none; echo $?
declare -n ref=b; ref=5; echo $b $ref; (echo $ref)
readonly -a frozen=(1 2); echo ${frozen[1]}
### arrays have gaps, keys and slices
a=(x [5]=y z); echo ${!a[@]} ${#a[@]} ${a[-1]} ${a[2+3]} $a ${#a[5]}
a+=(w); a[-1]+=v; a[1]=u; a=first; declare -p a
unset 'a[5]'; echo ${a[@]}; echo "${a[@]:1:2}"; echo "${a[@]: -1}"
s=text; echo ${s[0]} "[${s[1]}]" ${#s[@]}; s[1]=more; declare -p s
{ t=text; unset 't[1]'; echo $t; unset 't[0]'; echo ${t-gone}; } 2>/dev/null
declare -A m; m[a b]=1; m[c]=2; (( m[c]++ )); echo ${m[a b]} ${m[c]} ${#m[@]}
n=(1 2); (( n[1] += n[n[0]-1] )); echo ${n[@]}; declare -ai sums=(1); sums[0]+=2; echo $sums
b=('a b' c); printf '[%s]' "${b[@]}" "${b[*]}" ${b[@]}; (IFS=,; echo "${b[*]}")
e=(); printf '[%s]' "${e[@]}" "${e[@]-unset}" "${e[3]:=set}" "${!e[@]}"; echo
name='b[1]'; echo ${!name}; name='b[@]'; echo ${!name}; name=s; echo ${!name}
prefix1=a prefix2=b; echo ${!prefix*}
(unset name; echo ${!name}); echo $?
(set -u; echo ${b[7]}); echo $?
(set -u; echo "${none[@]}" fine; (( i = 0 )); echo $((j + 1))); echo $?
true | false | (exit 3); echo ${PIPESTATUS[@]} ${PIPESTATUS[1]}
echo ${BASH_VERSINFO[0]} $UID $EUID $((BASHPID == $$))
f() { g; }; g() { echo ${FUNCNAME[@]} ${FUNCNAME[1]} $FUNCNAME; }; f
### parameters are cut, replaced and converted
v=abcabc; echo ${v#*b} ${v##*b} ${v%b*} ${v%%b*} ${v#x} ${v%x*} ${v%bc} ${v#ab} "[${v%%*}]" ${v%*}
(echo ${v/b/X} ${v//b/X} ${v/b} ${v//[ac]/} ${v/b*/X} ${v/x/X})
(echo ${v/#a/X} ${v/#b/X} ${v/%c/X} ${v/%b/X})
(echo ${v/#/X} ${v/%/X})
(echo ${v:2} ${v:1:2} ${v: -2} ${v:1:-1} "[${v:6}]" "[${v:7}]" "[${v: -7}]" ${v: -6} "[${v:2:0}]")
(set -- a b c; echo ${@:2} ${@:1:1} ${@: -1} ${@:0:2} ${#@} ${@/b/x})
(echo ${v^} ${v^^} ${v^^[ab]} ${v^b}; u=ABC; echo ${u,} ${u,,} ${u@L} ${v@U} ${v@u} ${v@Q})
e=; echo "${e-a}|${e:-b}|${e+c}|${e:+d}|${n-e}|${n+f}|${v:+g}|${n=h}|${e:=i}|$n$e"
{ (echo ${none?}); } 2>/dev/null; echo $?
{ (e=; echo ${e:?}); } 2>/dev/null; echo $?
(echo ${none?my message}); echo $?
{ (echo ${1=a}); } 2>/dev/null; echo $?
(set --; echo "${*:-empty}"; printf '[%s]' "${@+set}" "$@" "$*"; echo)
(echo "${!-no job}"; true & echo ${!:+job})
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
shopt -s extglob
m '@(a|bc)' a bc '' aa; m '?(a)b' b ab aab; m '*(ab)' '' abab aba; m '+(a|b)c' c abc; m '!(a*)' a ba ''; m '@(a' '@(a' a
v=aabbc; p='+(a)'; echo ${v##$p} ${v#$p} ${v//$p/x}
### braces expand to words
echo a{b,c}d {1,2}{x,y} {a,{b,c}} {a} {} a{,b} {a,b
echo {1..3} {3..1} {1..10..4} {5..1..-2} {1..2..0} {08..10} {-02..1} {a..c} {e..a..2} {1..a} {2..2}
v=x; echo ${v}{a,b} "{a,b}" \{a,b} {'a,b',c} {"a,\"b",c} {a\,b,c} {$(echo a,b),c} {${v:-a,b},c} {`echo a,b`,c}
### double brackets test patterns and expressions
t() { eval "[[ $1 ]]"; printf $?; }
t 'abc == a*'; t 'abc != a*'; t 'abc =~ ^a.c$'; t 'abc =~ x'; t '-n a && -z a'; t '-z a || a'; t '! a'; t '! ! a'; t "''"; echo
t 'abc == "a*"'; t 'abc =~ "a.c"'; t 'a < b'; t 'a < a'; t 'b > a'; t 'a > a'; t '1+1 -eq 2'; t '( a || "" ) && ""'; t 'ab == @(ab|c)'; echo
touch f; a=(x); t '-v a'; t '-v none'; t '-v a[0]'; t '-v a[1]'; t 'f -ef f'; t 'f -nt f'; t '-a f'; echo
[[ ab12 =~ ([a-z]+)(x)?([0-9]+) ]]; declare -p BASH_REMATCH; [[ a =~ b ]]; echo ${#BASH_REMATCH[@]}
### arithmetic has the operators of C
echo $((1 < 1)) $((1 <= 1)) $((1 > 1)) $((1 >= 1)) $((1 < 2)) $((2 > 1)) $((1 == 1)) $((1 != 1)) $((2 && 0)) $((0 || 3)) $((0 && 1)) $((!5)) $((~5))
echo $((6 & 3)) $((6 | 3)) $((6 ^ 3)) $((1 << 4)) $((-16 >> 2)) $((-7 / 2)) $((-7 % 2)) $((10 - 3 - 2)) $((1 + 2 * 3))
(echo $((2 ** 3 ** 2)) $((2 ** 0)) $((2 ** 64)) $((5--3)) $((--5)) $((1, 2)))
(echo $((2#101)) $((36#Z)) $((37#A)) $((64#_)) $((010)) $((0x1F)) $(( )))
(echo $((9223372036854775807 + 1)))
(a=5; echo $((a++)) $((++a)) $((a--)) $((--a)) $((a <<= 1)) $((a %= 4)))
(a=1; echo $((1 ? a = 2 : 3)) $a $((0 ? 4 : a)))
(a=1; echo $((0 ? a = 5 : 1)) $((1 ? 2 : (a = 6))) $((0 && 1 / 0)) $((1 || a++)) $((0 && (1 ? a++ : a--))) $a $[1 + 1])
(a=b; b=1+2; echo $((a * 2)))
{ (a=a; echo $((a))); } 2>/dev/null; echo $?
{ (echo $((2 ** -1))); } 2>/dev/null; echo $?
{ (echo $((1#1))); } 2>/dev/null; echo $?
{ (echo $((2#2))); } 2>/dev/null; echo $?
{ (echo $((65#1))); } 2>/dev/null; echo $?
{ (echo $((08))); } 2>/dev/null; echo $?
{ (echo $((1 = 2))); } 2>/dev/null; echo $?
{ (echo $((1 ? 2))); } 2>/dev/null; echo $?
{ (echo $((1 2))); } 2>/dev/null; echo $?
{ (echo $((1 @ 2))); } 2>/dev/null; echo $?
{ (echo $((1a))); } 2>/dev/null; echo $?
### loops and cases continue where they should
for a in 1 2; do for b in 1 2; do echo $a$b; continue 2; done; done
{ for a in 1 2; do while :; do break 5; done; echo never; done; break; echo after; } 2>/dev/null
{ (for a in 1; do break 0; done; echo continues); } 2>/dev/null
i=0; while [ $((i += 1)) -lt 3 ] && continue; do echo never; done; echo $i; while break; do echo never; done
f() { for a in 1 2; do if return 3; then echo never; fi; done; }; f; echo $?
f() { return 257 || echo never; }; f; echo $?
f() { break; }; for a in 1 2; do f 2>/dev/null; echo $a; done
for ((i = 0; i < 5; i++)); do ((i == 1)) && continue; ((i == 3)) && break; echo $i; done; for ((;;)); do break; done
(eval 'case a in a) echo 1;& b) echo 2;;& c) echo 3;; a) echo 4;; *) echo 5;; esac')
(eval 'printf "2\n\n9\n1\n" | { select x in a b; do echo "[$x] $REPLY"; [ "$x" = a ] && break; done; }')
(eval 'PS3=?; select x in a; do :; done </dev/null >/dev/null'); echo $?
(eval '{ echo piped >&2; } |& tr a-z A-Z')
(TIMEFORMAT=; time true; TIMEFORMAT=done; time false); echo $?
false; case a in a) ;; esac
(set -e; false || true; ! true; if false; then :; fi; false && true; f() { false; echo inside; }; f || :; (false); echo never); echo $?
### eval, exec, exit and the dot run other commands
echo 'echo $# $1; return 4; echo never' > lib; set -- outer; . ./lib a b; echo $? $1; . ./lib; echo $?
mkdir bin; echo 'echo found' > bin/lib2; (PATH=$PWD/bin:$PATH; . lib2)
{ (. ./none; echo continues); } 2>/dev/null
(.; echo continues)
{ (command . ./none; echo continues); } 2>/dev/null
(exec -- echo a; echo never)
(exec no-program; echo never); echo $?
{ (exec ./lib; echo never); } 2>/dev/null; echo $?
(exit 257); echo $?
(false; exit); echo $?
(exit x; echo continues); echo $?
(exit -1); echo $?
(return 3; echo continues)
{ ./bin; } 2>/dev/null; echo $?
''; echo $?
eval 'echo $LINENO'; echo $LINENO
### traps run at signals, errors and the end
(trap 'echo bye $?' EXIT; exit 3); echo $?
(trap 'exit 4' 0; true); echo $?
(trap 'echo a' TERM; trap '' HUP; trap "it's" 0; trap; trap - EXIT; trap 15; trap)
(trap a INT QUIT; trap 2 3; trap -- b USR1; trap)
(trap a NONE); echo $?
(trap 'echo error $?' ERR; false; false || true; trap -p)
/bin/bash -c 'trap "echo got; false" USR1; kill -USR1 $$; echo $?'
/bin/bash -c 'trap "echo got" USR1; sleep 1 & (sleep 0.1; kill -s USR1 $$) & wait; echo $?'
/bin/bash -c 'trap "echo got" USR1; (sleep 0.1; kill -10 $$) & sleep 1 & wait $!; echo $?'
/bin/bash -c 'trap "" TERM; sh -c "kill \$\$; echo survives"; echo $?'
### jobs are listed, awaited and ended
sleep 1 & sleep 1 & sleep 1 & jobs > list; sort list | tr -s ' '; jobs -p > pids; wc -l < pids
kill %1; wait %1 2>/dev/null; echo $?
{ kill %-; kill -9 %+; wait; } 2>/dev/null
### jobs are known by their process
(exit 3) & pid=$!; wait $pid; echo $?; wait $pid; echo $?
sleep 0.3 & (exit 5) & wait -n; echo $?; wait -n; echo $?; wait -n; echo $?
sleep 0.1 & disown; jobs
{ sleep 0.1 & fg; wait; } 2>/dev/null
kill -l 9 143
kill -l TERM
kill -0 $$
{ kill -NONE $$; } 2>/dev/null; echo $?
{ kill x; } 2>/dev/null; echo $?
kill %9; echo $?
### redirections open, copy and close descriptors
echo a > f
echo b >> f
cat < f
echo c 1<> f
cat f
(set -C; echo d > f; echo $?; echo e >| f; echo f > /dev/null; echo g > new; cat f new)
exec 3> g; echo a >&3; exec 3>&-; echo b >&3; cat g
{ echo out; echo error >&2; } > h 2>&1; cat h
(eval '{ echo out; echo error >&2; } >& i; cat i')
(eval 'echo a &> j; echo b &>> j; cat j; cat <<< "$HOME"')
cat < none; echo $?
echo a > none/a; echo $?
echo a > ''; echo $?
mkdir d; echo a > d; echo $?
{ { echo a; } < none; } 2>/dev/null; echo $?
{ (echo a) < none; } 2>/dev/null; echo $?
a=1 < none; echo $?
(: < none; echo continues)
{ (fd=x; echo a 2>&$fd); } 2>/dev/null; echo $?
{ echo a >&-; } 2>/dev/null; echo $?
echo "$(< f)"; echo "[$(< none)]"; x=$(< none); echo $?
(eval 'cat <(echo a) <(echo b); while read x; do echo $x; done < <(seq 2)')
(eval 'echo a | tee >(tr a b > k) >/dev/null; sleep 0.1; cat k')
### the shell takes its script from an argument, a file or its input
echo 'echo $0 $# $1; no-program' > script
/bin/bash script a b; echo $?
/bin/bash -- script a; echo $?
{ /bin/bash none; } 2>/dev/null; echo $?
/bin/bash -c 'echo $0 $1; no-program' name a; echo $?
/bin/bash -ec 'false; echo never'; echo $?
/bin/bash -o errexit -c 'false; echo never'; echo $?
/bin/bash -n script
/bin/bash -v script; echo $?
echo 'echo $# $1' | /bin/bash -s a b
printf 'if true\nthen echo a \\\nb\nfi\ncat <<E\ntext\nE\nno-program\nfalse\n' | /bin/bash; echo $?
printf 'read x\necho line\necho "[$x]"\n' | /bin/bash
{ printf 'echo a\nfi\necho b\n' | /bin/bash; } 2>/dev/null; echo $?
{ printf 'echo a\nif' | /bin/bash; } 2>/dev/null; echo $?
SHLVL=4 /bin/bash -c 'echo $SHLVL'; PWD=/none /bin/bash -c 'echo $PWD'; IFS=x /bin/bash -c 'printf %s "$IFS" | od -c'
/bin/bash --version | head -1
### syntax errors name the unexpected word
{ /bin/bash -c 'if a; fi'; } 2>/dev/null; echo $?
{ /bin/bash -c 'if then'; } 2>/dev/null; echo $?
{ /bin/bash -c 'if a; then fi'; } 2>/dev/null; echo $?
{ /bin/bash -c 'while a; done'; } 2>/dev/null; echo $?
{ /bin/bash -c 'while do'; } 2>/dev/null; echo $?
{ /bin/bash -c 'for a in b; done'; } 2>/dev/null; echo $?
/bin/bash -c 'for ((;;)); do break; done'
{ /bin/bash -c 'case a b'; } 2>/dev/null; echo $?
{ /bin/bash -c 'case a in a) b'; } 2>/dev/null; echo $?
{ /bin/bash -c '{ a'; } 2>/dev/null; echo $?
{ /bin/bash -c '(a'; } 2>/dev/null; echo $?
{ /bin/bash -c 'a)'; } 2>/dev/null; echo $?
{ /bin/bash -c 'a |'; } 2>/dev/null; echo $?
{ /bin/bash -c 'a && && b'; } 2>/dev/null; echo $?
{ /bin/bash -c 'a >'; } 2>/dev/null; echo $?
{ /bin/bash -c 'a > > b'; } 2>/dev/null; echo $?
/bin/bash -c '! ! true'
/bin/bash -c 'a-b() { :; }'
/bin/bash -c 'a=(1)'
{ /bin/bash -c 'echo "a'; } 2>/dev/null; echo $?
{ /bin/bash -c 'echo `a'; } 2>/dev/null; echo $?
{ /bin/bash -c 'echo ${a'; } 2>/dev/null; echo $?
{ /bin/bash -c 'echo $(a'; } 2>/dev/null; echo $?
{ /bin/bash -c 'echo $((1'; } 2>/dev/null; echo $?
{ /bin/bash -c 'echo $(echo "a)'; } 2>/dev/null; echo $?
/bin/bash -c 'echo ${a[0]}'
/bin/bash -c 'cat <<< a'
{ /bin/bash -c '((echo a))'; } 2>/dev/null; echo $?
{ /bin/bash -c 'if a # comment'; } 2>/dev/null; echo $?
