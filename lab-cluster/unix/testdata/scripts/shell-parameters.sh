### uses a default if the variable is unset or empty
x=; echo ${x-a} ${x:-b} ${unset-c} ${unset:-d} "${unset:-}" ${unset-}.
### uses an alternative if the variable is set
x=; y=1; echo ${x+a} ${x:+b} ${unset+c} ${y:+d} "${y+}".
### assigns a default
x=; echo ${x=a} ${x:=b} $x ${n=c} $n
### the default is not evaluated if it is not used
x=1; echo ${x:-$(echo a >f)}; echo *; echo ${x:=${y:=2}} ${y-unset}
### stops if a variable is not set
echo ${x?}; echo not here
### stops with a message of its own
echo ${x:?my  "own  text"}; echo not here
### says that a variable is empty
x=; echo "${x?}"; echo ${x:?}; echo not here
### an error in a subshell ends only the subshell
(echo ${x?gone}); echo $?; y=$(echo ${x?gone}); echo $?
### lengths
x='a b c'; set -- 1 22; echo ${#x} ${#unset} ${#} ${#1} ${#2} $#x
### removes the shortest start
x=a/b/c; echo ${x#*/} ${x#a} ${x#b} ${x#} ${x#?} "${x#*}"
### removes the longest start
x=a/b/c; echo ${x##*/} ${x##*} ${x##a*b} .
### removes the shortest end
x=a.b.c; echo ${x%.*} ${x%c} ${x%a} ${x%} ${x%?}
### removes the longest end
x=a.b.c; echo ${x%%.*} ${x%%*} ${x%%b*} .
### quoted patterns are literal
x='a*b*c'; y='*'; echo "${x#a"*"}" "${x##"$y"}" "${x%%"*"c}" "${x%'*'*}" "${x#a\*}"
### patterns from variables
x=foo.tar.gz; p='*.'; echo "${x#$p}" "${x##$p}" "${x#"$p"}"
### nested expansions
x=a.b; y=.b; echo ${x%$y} ${x%${y}} ${unset:-${x%$y}} ${unset:-${unset:-${x#a}}}
### replaces the first match
x=abcabc; echo ${x/b/X} ${x/b} ${x/b/} ${x/z/X} ${x/[bc]/-} ${x/b*/-}
### replaces all matches
x=abcabc; echo ${x//b/X} ${x//b} ${x//[ab]/-} ${x//?/.} ${x//abc/"a b"}
### replaces slashes and spaces
x='a/b c'; echo "${x/\//-}" "${x// /_}" ${x//\// } "${x//\//\\}"
### replacement from a variable
x=a-b; r='* &'; echo "${x/-/$r}" "${x/-/"$r"}"
### an anchor belongs to the pattern
x='#a%b'; echo ${x/#a/X} ${x/%b/Y}
### parts of a value
x=hello; echo ${x:1} ${x:1:2} ${x:0:1} ${x:9}. ${x:4:9} ${x:0}
### parts from the end
x=hello; echo ${x: -3} ${x: -3:2} ${x:(-2)} ${x:0:-1} ${x:1:-1}
### parts with calculated positions
x=hello; i=1; echo ${x:i} ${x:$i:i+1} ${x:i*2:$((i+1))}
### special parameters
set -- a b; echo $# $1 $2 $3. $? "$*"; false; echo $?; echo $0
### the options in effect
set -ef; echo $-; set +ef; echo $-.
### positional parameters after shift
set -- a b c d; shift; echo $1 $#; shift 2; echo $1 $#; shift 5; echo $? $#
### sets positional parameters from a value
x='a "b c"'; set -- $x; echo $# "$2"; eval "set -- $x"; echo $# "$2"
### part of the positional parameters
set -- a b c d; echo ${@:2} ${@:2:2} "${@:3}" ${*:1:1}
### operations on each positional parameter
set -- a.x b.x; echo ${@%.x} "${@#a}"
### defaults of positional parameters
set -- a ''; echo ${1:-x} ${2:-y} ${3:-z} ${2-w}. ${@:-none}; set --; echo ${@:-none} "${*-none}" ${1+set}.
### quoted default with spaces
for i in ${unset:-a b} ${unset:-"a b"} "${unset:-a b}" ${unset:-'a b'} "${unset:-'a b'}"; do echo "<$i>"; done
### default with quoted positional parameters
set -- 'a b' c; for i in ${unset-"$@"} ${1+"$@"}; do echo "<$i>"; done
### default with a closing brace
echo "${unset:-a\}b}" ${unset:-"}"} ${unset:-a}b}
### default with a tilde
HOME=/h; echo ${unset:-~} ${unset:-~/a} "${unset:-~}"
### an unknown operation is an error
echo a
echo ${x!y}
echo b
### an empty name is an error
echo ${}
### a variable name ends at other characters
a=1 a_b=2 ab=3; echo $a_b $a-b $a.b ${a}_b $ab$a
### set -u rejects unset variables
set -u; x=; echo "$x" ${unset:-ok} ${unset+no} ${#x}; echo $unset; echo not here
### set -u accepts missing positional parameters in a list
set -u; set --; echo "$@" $* $#; echo $1; echo not here
### assigning to a read-only variable is an error
readonly x=1; echo $x; x=2; echo not here
### a read-only variable cannot be unset
readonly x=1; unset x; echo $?
### exported variables reach programs
x=1; export y=2; z=3; export z; sh -c 'echo "$x$y$z"'; y=4; sh -c 'echo $y'; unset y; sh -c 'echo "$y"'
### assignments before a command last for the command
x=1; x=2 sh -c 'echo $x'; echo $x; x=3 true; echo $x; y=4 z=$y sh -c 'echo $y$z'
### assignments before a special builtin stay
x=1; x=2 :; echo $x; x=3 eval 'echo $x'; echo $x; x=4 export y; echo $x
### assignments before a function
f() { echo $x; sh -c 'echo "$x"'; x=5; }; x=1; x=2 f; echo $x
### assignments are evaluated from left to right
a=1 b=$a c=$b$a; echo $a $b $c; a=2 b=$a true; echo $b
### a command in an assignment gives the status
x=$(exit 3); echo $?; x=$(true) y=$(exit 4); echo $?; x=a$(exit 5)b; echo $?; x=1; echo $?
### local variables
x=1; f() { local x=2 y; y=3; echo $x $y; g; }; g() { echo "g $x"; x=4; }; f; echo $x ${y-unset}
### local without a value hides the variable
x=1; f() { local x; echo "[$x]" ${x-unset}; x=2; }; f; echo $x
### local keeps a quoted value whole
f() { local a="$1" b=$2; echo "$a|$b"; }; f 'x  y' 'z  w'
### OPTIND and PPID exist
echo $OPTIND ${PPID:+set} ${PWD:+set} "$PS2" "$PS4"
### the current folder in PWD
mkdir d d/e; cd d/e; echo ${PWD##*/}; cd ..; echo ${OLDPWD##*/}; cd ..; pwd; cd - >f; cat ../f
### a value with line ends
x='a
b'; echo "$x"; echo $x; echo "${x%
*}" "${x#*
}"
### appends by repeating
x=; for i in 1 2 3; do x="$x$i,"; done; echo ${x%,}
### set prints variables quoted
x="it's"; y='a b'; set | while read -r line; do case $line in x=*|y=*) echo "$line";; esac; done
