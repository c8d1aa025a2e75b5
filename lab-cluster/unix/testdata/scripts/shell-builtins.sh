### echo with options
echo -n a; echo; echo -e 'a\tb\\c\x41\0101'; echo -E 'a\tb'; echo -en 'a\n'; echo -nn b; echo; echo -x; echo -; echo --
### echo stops at \c
echo -e 'a\cb' c; echo; echo -e 'a\
b'
### printf with text
printf '%s\n' a 'b c'; printf '%s-%s\n' 1 2 3; printf '%5s|%-5s|%.2s|%5.1s|\n' ab cd efg hij
### printf with numbers
printf '%d %i %5d|%-5d|%05d %+d % d\n' 1 -2 3 4 5 6 7; printf '%x %X %o %u %#x %#o\n' 255 255 8 3 255 8
### printf with decimals
printf '%f %.2f %e %g %G %5.1f|%.0f\n' 1.5 2.345 12345.678 0.0001 1e20 3.14159 2.5
### printf with escapes
printf 'a\tb\\\n\x41\101\0'; printf '%b|%s\n' 'x\ty' 'x\ty'; printf '%%\n'; printf '\\n\n'
### printf with characters and stars
printf '%c%c\n' abc d; printf '%*d|%-*d|%.*f\n' 5 1 5 2 1 3.14
### printf without arguments
printf 'a %s b %d c\n'; printf '%s'; printf; echo $?
### printf with invalid numbers
printf '%d\n' abc; echo $?; printf '%d %d\n' 12x 3; echo $?; printf '%d\n' 0x1f 010 "'a" '"b'
### printf with invalid formats
printf '%z\n' 1; echo $?; printf 'a%'; echo $?
### printf uses its format again
printf '%s %s\n' a b c d e; printf '%d,' 1 2 3; echo; printf 'x\n' a b
### test with texts
test a = a; echo $?; test a != a; echo $?; test -z ''; echo $?; test -n a; echo $?; test ''; echo $?; test a; echo $?; test; echo $?; [ a == a ]; echo $?; test a \< b; echo $?; test a \> b; echo $?
### test with numbers
test 1 -eq 1; echo $?; test 1 -ne 1; echo $?; test 1 -lt 2; echo $?; test 2 -le 1; echo $?; test 2 -gt 10; echo $?; test -1 -ge -2; echo $?; test 010 -eq 10; echo $?
### test with files
echo a >f; >e; test -f f; echo $?; test -d f; echo $?; test -e nofile; echo $?; test -s f; echo $?; test -s e; echo $?; test -d .; echo $?; test -r f -a -w f; echo $?; test -x f; echo $?
### test combines conditions
test a = a -a b = b; echo $?; test a = b -o b = b; echo $?; test ! a = b; echo $?; test \( a = a -o b = c \) -a c = d; echo $?; test ! -f f -a ! -d f; echo $?
### test with few words
test !; echo $?; test ! ''; echo $?; test = = =; echo $?; test -f; echo $?; test ! = !; echo $?; test '(' a ')'; echo $?; test -n = -n; echo $?
### errors of test
test a b; echo $?; test a -eq 1; echo $?; test 1 -eq; echo $?; [ a; echo $?; test a = b c; echo $?; [ '' -eq 0 ]; echo $?
### double brackets
x=abc; [[ $x == a* ]]; echo $?; [[ $x = "a*" ]]; echo $?; [[ a && b ]]; echo $?; [[ -z $x || -n $x ]]; echo $?; [[ abc =~ b. ]]; echo $?
### read splits a line
echo 'a b  c d ' | { read x y z; echo "[$x][$y][$z]"; }; echo ' a ' | { read x; echo "[$x]"; }; echo | { read x y; echo "[$x][$y]"; }
### read without a name
echo ' a  b ' | { read; echo "[$REPLY]"; }
### read with another IFS
echo 'a:b:c:d' | { IFS=: read x y; echo "[$x][$y]"; }; echo 'a:b:' | { IFS=: read x y; echo "[$x][$y]"; }; echo ' a : b ' | { IFS=: read x y; echo "[$x][$y]"; }; echo 'a b' | { IFS= read x; echo "[$x]"; }
### read with separators at the ends
echo ':a::b:' | { IFS=: read w x y z; echo "[$w][$x][$y][$z]"; }; echo 'a : b : c' | { IFS=' :' read x y; echo "[$x][$y]"; }
### read and backslashes
echo 'a\ b c\' | { read x y; echo "[$x][$y]"; }; echo 'a\ b c\n' | { read -r x y; echo "[$x][$y]"; }; printf 'a\\\nb\n' | { read x; echo "[$x]"; }
### read at the end of the input
printf 'a b' | { read x y; echo "$? [$x][$y]"; read x; echo "$? [$x]"; }
### read some characters
echo abcdef | { read -n 3 x; echo "$x"; read -n 1 x; echo "$x"; read x; echo "$x"; }; echo ab:cd | { read -d : x; echo "$x"; read x; echo "$x"; }
### read with errors
read 1a </dev/null; echo $?; read -z; echo $?
### read lines in a loop
printf 'a 1\nb 2\nc' | while read x y; do echo "$y:$x"; done
printf 'a\nb' | while read x || [ -n "$x" ]; do echo "$x"; done
### getopts
f() { OPTIND=1; while getopts ab:c o "$@"; do echo "$o [$OPTARG] $OPTIND"; done; shift $((OPTIND-1)); echo "rest $*"; }
f -a -b x y; f -ab x -c -- -a; f -bxy z; f; f -
### getopts with errors
while getopts ab: o -x -b; do echo "$o [$OPTARG]"; done; OPTIND=1; while getopts :ab: o -x -b; do echo "$o [$OPTARG]"; done; getopts; echo $?
### shift
set -- a b c; shift; echo $*; shift 0; echo $*; shift 2; echo $# $?; shift; echo $?; shift 2; echo $?
### shift with a wrong number
set -- a; shift x; echo not here
### set
set -- -a b; echo $1 $#; set a -b; echo $2; set --; echo $#; set -; echo $#; set - x y; echo $2
### set prints its options
set -eu; set -o; set +eu; set +o
### set with a wrong option
set -Z; echo not here
### unset
x=1; unset x; echo ${x-gone}; f() { echo f; }; unset -f f; f; echo $?; unset nothing; echo $?; unset -v PWD; echo ${PWD-gone}
### export and readonly
x=1; export x y=2 z; readonly a=1 b; export -p | while read -r l; do case $l in *' x='*|*' y='*|*' z'*) echo "$l";; esac; done; readonly; export -n x; sh -c 'echo "[$x][$y][$z]"'
### export with a wrong name
export 1a=2; echo not here
### cd and pwd
cd /; pwd; cd /tmp; pwd; cd -; cd; pwd; cd ..; pwd; cd .; pwd; cd ./../bin/../tmp//; pwd
### cd with errors
cd /nofolder; echo $?; >f; cd f; echo $?; pwd
### CDPATH
mkdir c c/d; CDPATH=$PWD/c; cd d; pwd; cd ..; pwd; cd ./d; pwd
### type and command -v
f() { :; }; type cd f : if nosuch; echo $?; command -v cd; command -v f; command -v if; command -v nosuch; echo $?; command -V cd
### command runs programs and builtins
command echo a; command -p echo b; command; echo $?; command nosuch; echo $?; command cat nofile 2>/dev/null; echo $?; command exit 3; echo no
### alias
alias a='echo A ' b=B
a b; alias a; alias; unalias a
a; echo $?; unalias b nosuch; echo $?; alias
### an alias works from the next line
alias q='echo q'; q
q; q2() { q; }; alias q='echo new'
q2; q; \q; 'q'
### alias with an operator
alias both='echo a; echo' ll='cat f |'
echo c >f
both b
ll cat
### umask
umask; umask 027; umask; umask -S; umask u=rwx,g=r,o=; umask; umask g+w; umask; umask x; echo $?; (umask 0); umask
### hash
hash cat; echo $?; hash nosuch; echo $?; hash -r; echo $?
### true, false and colon
true a b; echo $?; false a; echo $?; : a $(echo b >f); echo $?; cat f
### source a file
echo 'x=2; echo in $1 $#; return 3; echo no' >f; x=1; set -- a b; . ./f; echo $? $x; . ./f q; echo $1
### source a file that does not exist
. ./nofile; echo not here
### source searches the PATH
mkdir d; echo 'echo found' >d/lib; PATH=$PATH:$PWD/d; . lib
### times and ulimit
times >/dev/null; echo $?; ulimit -c 0; echo $?; ulimit -c
### kill lists signals
kill -l; kill -l 15; kill -l TERM; kill -l 137
### errors of kill
kill; echo $?; kill abc; echo $?; kill -9 99999999; echo $?; kill -NOSIG 1; echo $?
### let without an expression
let; echo $?; let 1+; echo $?
### exec replaces the shell
exec echo a; echo not here
### exec of a missing program
exec nosuch; echo not here
### exec in a subshell
(exec echo a; echo no); echo b
### echo to a variable and back
x=$(echo -n 'a
b'); printf '%s|' "$x"; echo
### local outside of a function
local x=1; echo not here
### return outside of a function
return 3; echo not here
### exit with a wrong number
exit abc; echo not here
### help for unknown options of builtins
cd -x; echo $?; unset -x a; echo $?
