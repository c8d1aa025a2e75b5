### arrays
a=(one 'two three' four); echo ${a[0]} "${a[1]}" ${a[2]} ${#a[@]} ${#a[1]} $a; a[5]=x; echo "${!a[@]}" "${a[@]}"; for i in "${a[@]}"; do echo "<$i>"; done
### adds to arrays
a=(1 2); a+=(3 4); a[0]+=9; echo "${a[@]}"; b=("${a[@]}" 5); echo ${#b[@]}; unset 'a[1]'; echo "${!a[@]}"; a=(); echo ${#a[@]}
### the last elements of arrays
a=(1 2 3); echo ${a[-1]} ${a[@]: -2} ${a[@]:1} ${a[@]:0:2} "${a[*]}"; IFS=,; echo "${a[*]}"
### arrays with indices
a=([2]=c [0]=a d); echo "${!a[@]}" "${a[@]}"; i=2; echo ${a[i]} ${a[$i]} ${a[i-2]}
### operations on each element
a=(a.txt b.txt); echo "${a[@]%.txt}" "${a[@]/txt/md}" "${a[@]^^}" "${a[@]#a}"
### associative arrays
declare -A m=([one]=1 [two words]=2); m[three]=3; echo ${m[one]} "${m[two words]}" ${#m[@]}; for k in one three; do echo "$k=${m[$k]}"; done; unset 'm[one]'; echo ${m[one]-gone}; [[ -v m[three] ]]; echo $?
### braces
echo {a,b}c {1..5} {5..1..2} {01..03} {a..e} x{1,2}{a,b} {a,{b,c}}d {a} {a,b "{a,b}" pre{,.bak}
### braces with variables
x=1; echo {$x,2} {a,$x}b $x{a,b}; for i in {1..3}; do echo $i; done
### double brackets
x='a b'; [[ $x == 'a b' ]]; echo $?; [[ $x == a* ]]; echo $?; [[ $x == "a*" ]]; echo $?; [[ $x != b && -n $x ]]; echo $?; [[ -z $x || ! -e nofile ]]; echo $?; [[ a < b ]]; echo $?; [[ 10 -gt 9 ]]; echo $?; [[ $unset ]]; echo $?
### double brackets with groups and files
>f; [[ ( -f f || -d f ) && ! -s f ]]; echo $?; [[ -e nofile ]]; echo $?; [[ f -ef ./f ]]; echo $?
### regular expressions
[[ 'v1.34.2' =~ ^v([0-9]+)\.([0-9]+) ]]; echo $? "${BASH_REMATCH[@]}" ${BASH_REMATCH[1]}; re='b+'; [[ abbc =~ $re ]]; echo ${BASH_REMATCH[0]}; [[ abc =~ x ]]; echo $?; [[ 'a.c' =~ "a.c" ]]; echo $?; [[ abc =~ "a.c" ]]; echo $?; [[ 'a<b' =~ "<"b$ ]]; echo $?
### arithmetic commands
((x=5, x+=2)); echo $? $x; ((0)); echo $?; ((x>6)) && echo big; for ((i=0;i<3;i++)); do echo $i; done; for ((;;)); do break; done; ((i--)); echo $i
### upper and lower case
x='hello World'; echo ${x^} ${x^^} ${x,,} "${x^^[lo]}"; declare -u y=abc; echo $y; declare -l z=ABC; echo $z
### replaces with anchors
x=abcabc; echo ${x/#a/X} ${x/%c/Y} ${x//b/} ${x/#b/X} ${x//[ac]/-}
### substrings
x=hello; echo ${x:1:3} ${x: -2} ${x:0:-1}; set -- a b c; echo "${@:2}" "${@:1:2}" "${@: -1}" ${#@}
### indirect variables
a=b b=c; echo ${!a}; n=x; declare "$n=5"; echo $x; abc1=1 abc2=2; echo ${!abc*} ${!abc@}; f() { local -n r=$1; echo "$r"; }; arr=(1 2); i=arr[1]; echo ${!i}
### transformations
x="it's a"; echo "${x@Q}" ${x@U}; y=$'a\nb'; printf '%q %q %q\n' 'a b' "it's" plain
### here-strings
cat <<<"a  b"; x=1; cat <<<$x; read -r a b <<<"1 2 3"; echo "$b"; while read l; do echo "<$l>"; done <<<$'x\ny'
### process substitution
cat <(echo a) <(echo b); while read x; do echo "<$x>"; y=$x; done < <(echo q); echo $y
### output of a command into another
echo hello > >(cat); sleep 0.1; { echo a; echo b >&2; } 2> >(cat >f); sleep 0.1; cat f
### reads a file in a substitution
echo content >f; x=$(<f); echo "$x"; echo "[$(<nofile)]" 2>/dev/null; echo $?
### functions
function f { local x=2; echo "$FUNCNAME $x $#"; return 3; }; f a b; echo $?; g() { f; }; g; declare -F f
### local variables with attributes
f() { local -a a=(1 2); local -i n=2+3; local -r c=1; echo ${#a[@]} $n $c; }; f; echo "${a[@]}."
### declare
declare -i n=5; n+=3; echo $n; n=2*4; echo $n; declare -r c=1; declare -p n c; declare -x e=1; declare -p e; declare -a a=(x "y z"); declare -p a
### read-only variables
readonly x=1; x=2; echo here $?; (x=3; echo no); echo $?
### mapfile
mapfile -t a <<<$'x\ny z\nw'; echo ${#a[@]} "${a[1]}"; readarray -t b < <(printf '1\n2\n'); echo "${b[*]}"; mapfile c <<<q; echo "[${c[0]}]"
### read with options
read -ra a <<<'x y z'; echo ${a[2]}; IFS=: read -r a b <<<'1:2:3'; echo "$b"; read -n 2 x <<<abcd; echo $x; read -d , x <<<'a,b'; echo $x; read -r -p 'prompt ' x <<<y; echo $x
### printf into a variable
printf -v x '%03d' 7; echo $x; printf '%s\n' "${x}"; printf '%b\n' 'a\tb'
### exit codes of a pipe
true | false | (exit 3); echo "${PIPESTATUS[@]}"; false | true; echo ${PIPESTATUS[0]} $?; set -o pipefail; false | true; echo $?
### dollar quotes
echo $'a\tb\'c\x41\n' $"text"; x=$'\e[0m'; echo ${#x}
### case with fall-through
case a in a) echo 1;& b) echo 2;; c) echo 3;; esac; case ab in a*) echo 1;;& *b) echo 2;;& c) echo 3;; esac
### redirections of bash
{ echo o; echo e >&2; } &>f; cat f; echo more &>>f; cat f; echo a |& cat; cat nofile |& cat
### extended patterns
shopt -s extglob
x=aab; [[ $x == +(a)b ]]; echo $?; echo ${x##+(a)} ${x/@(a|b)/X}; case foo.txt in *.@(txt|md)) echo text;; esac; [[ abc == !(x*) ]]; echo $?; [[ ab == a?(b)?(c) ]]; echo $?
### nullglob and dotglob
shopt -s nullglob; echo a*; shopt -u nullglob; echo a*; >.h; shopt -s dotglob; echo *; shopt -q dotglob; echo $?
### exported functions are not needed in subshells
f() { echo f; }; (f); x=$(f); echo $x; sh -c 'f' 2>/dev/null; echo $?
### errors
nosuch; echo $?; ./nosuch; echo $?; cd /nofolder; echo $?; cat <nofile; echo $?; echo a >no/f; echo $?
### errors of variables
(echo ${x?msg}); echo $?; (set -u; echo $nothing; echo no); echo $?; (set -u; a=(); echo "${a[@]}"); echo $?
### errors of builtins
shift 5; echo $?; return; echo $?; local x; echo $?; export 1a; echo $?; test 1 -eq a; echo $?; [ a b c; echo $?; exit abc
### set -e in bash
set -e; f() { false; echo in; }; f || true; x=$(false; echo a); echo $x; ((1)); echo b; ((0)); echo no
### an ERR trap
trap 'echo "error $?"' ERR; false; true; (exit 3); if false; then :; fi; echo end
### traps
trap 'echo bye' EXIT; trap 'echo term' TERM; kill $$; trap -p; echo a
### seconds and random numbers
SECONDS=0; echo $SECONDS; x=$RANDOM; [ $x -ge 0 ] && [ $x -lt 32768 ] && echo ok; echo ${BASH_VERSION%%.*} ${BASH_VERSINFO[0]}
### type and command
type -t echo cat if nosuch; f() { :; }; type -t f; command -v cat >/dev/null; echo $?; command -v nosuch; echo $?; type nosuch; echo $?
### getopts
while getopts ':ab:' o -a -b x -c; do echo "$o [$OPTARG] $OPTIND"; done; OPTIND=1; getopts a o -z; echo $o
### pushd and popd
mkdir -p d/e; pushd d >/dev/null; echo ${PWD##*/}; pushd e >/dev/null; popd >/dev/null; echo ${PWD##*/}; popd >/dev/null; [ -d d ]; echo $?; popd; echo $?
### let and arithmetic
let 'a=1+2' b=a*2; echo $a $b; echo $((a>b?a:b)) $((16#ff)) $((x=5,x**2)); a=(1 2 3); echo $((a[1]+a[2])) $((a[0]++)) ${a[0]}
### a loop over files with find's separators
printf 'a b\0c\0' | while IFS= read -r -d '' f; do echo "<$f>"; done
### nested functions and scopes
x=1; f() { local x=2; g; }; g() { echo $x; x=3; }; f; echo $x
### joins an array
join() { local IFS=$1; shift; echo "$*"; }; join , a b c; a=(x y); printf '%s|' "${a[@]}"; echo
### strict mode
set -euo pipefail; a=(); for x in "${a[@]:-}"; do echo "[$x]"; done; echo "${1:-none}" ${y-}; true | cat; echo end
### select a default
: "${X:=5}" ; echo $X; [[ ${Y:-} ]] || echo empty; [[ -v X ]] && echo set; [[ -v Y ]] || echo unset
### times a command
time true 2>/dev/null; TIMEFORMAT=; { time true; } 2>&1 | cat
### quotes in substitutions
x='a"b'; echo "${x//\"/\'}" "$(echo "a 'b' \"c\"")" "${x/\"/}"
### a here-document with a command
f() { cat <<-EOT
	name: $1
	  items: $(echo x)
	EOT
}; f web
### wait -n
(sleep 0.2; exit 3) & (sleep 0.1; exit 4) & wait -n; echo $?; wait -n; echo $?; wait -n; echo $?
### compares strings with locale C
a=(b A c B); for x in "${a[@]}"; do [[ $x > B ]] && echo $x; done
### a script from standard input whose commands read its lines
printf 'read x\nthis line\necho "got $x"\ncat\nrest\n' | $BASH; echo $?
### references to variables and arrays
f() { local -n out=$1; out=5; }; f z; echo "$z"; g() { local -n list=$1; list+=(c); echo "${#list[@]} ${list[0]}"; }; a=(a b); g a; echo "${a[@]}"; declare -A m; h() { declare -n map=$1; map[k]=v; f map; }; h m; echo "${m[k]} ${m[0]}"; declare -n r=z; ((r++)); echo $z; unset r; echo "[$z] [$out]"
