### if, elif and else
for x in 1 2 3; do if [ $x = 1 ]; then echo one; elif [ $x = 2 ]; then echo two; else echo many; fi; done
### if without a true branch succeeds
false; if false; then echo a; fi; echo $?
### the status of if is that of its commands
if true; then (exit 3); fi; echo $?; if (exit 4); then :; else echo $?; fi
### for over words
for i in a 'b c' $(echo d e) "$(echo f g)"; do echo "$i"; done
### for over positional parameters
set -- a 'b c'; for i; do echo "$i"; done; for i do echo $i; done
### for in several lines
for i in a \
  b
do
  echo $i
done
### for over nothing
for i in; do echo $i; done; echo $? ${i-unset}
### the variable of for remains
for i in a b; do :; done; echo $i
### while and until
i=0; while [ $i -lt 3 ]; do i=$((i+1)); echo $i; done; until [ $i = 0 ]; do i=$((i-1)); done; echo $i $?
### while with several commands as its condition
i=0; while i=$((i+1)); echo "test $i"; [ $i -lt 3 ]; do echo $i; done
### break and continue
for i in 1 2 3 4; do [ $i = 2 ] && continue; [ $i = 4 ] && break; echo $i; done; echo $?
### break out of two loops
for i in 1 2; do for j in a b; do [ $j = b ] && break 2; echo $i$j; done; done; echo end
### continue an outer loop
for i in 1 2; do for j in a b; do continue 2; echo no; done; echo no; done; echo $i$j
### break in the condition
while break; do echo no; done; echo $?
### break outside of a loop does nothing
break; echo $?; continue; echo $?
### break in a function does not leave the caller's loop
f() { break; }; for i in 1 2; do f; echo $i; done
### case
for x in a ab b '' 'a b' '*'; do case $x in a) echo A;; a*) echo "A*";; '') echo empty;; \*) echo star;; *) echo other;; esac; done
### case with several patterns
for x in a b c; do case $x in a|b) echo ab;; (c|d) echo cd;; esac; done
### case with quoted patterns and values
x='a*'; case 'a*' in "$x") echo literal;; esac; case abc in "$x") echo no;; $x) echo pattern;; esac
### case without a match succeeds
false; case a in b) ;; esac; echo $?; case a in a) false;; esac; echo $?; false; case a in a) ;; esac; echo $?
### case over several lines
case x in
  a)
    echo a
    ;;
  x) echo x
esac
### case with classes
for x in 5 z Z _ ' '; do case $x in [0-9]) echo digit;; [a-z]) echo lower;; [[:upper:]]) echo upper;; [[:space:]]) echo space;; ?) echo other;; esac; done
### and, or
true && echo a; false && echo b; true || echo c; false || echo d; false && echo e || echo f; true || echo g && echo h
### the status of lists
true && false; echo $?; false || (exit 3); echo $?; false && true; echo $?
### lines after operators
true &&
echo a ||

echo b
true |
cat
### not
! true; echo $?; ! false; echo $?; ! (exit 5); echo $?; if ! false; then echo a; fi
### subshells have their own variables
x=1; (x=2; echo $x; exit 3; echo no); echo $? $x
### subshells have their own folder
mkdir d; (cd d; echo ${PWD##*/}); [ -d d ] && echo here
### groups share variables
x=1; { x=2; echo $x; }; echo $x; { echo a; echo b; } | cat
### functions
f() { echo "f $# $1 $2"; }; f; f a 'b c'; set -- x; f y; echo $1
### return
f() { return $1; echo no; }; f 3; echo $?; f 0; echo $?; g() { false; return; }; g; echo $?; h() { false; }; h; echo $?
### return inside loops and conditions
f() { for i in 1 2 3; do if [ $i = 2 ]; then return $i; fi; echo $i; done; echo no; }; f; echo $?
### recursion
f() { [ $1 -gt 0 ] || return; echo $1; f $(($1-1)); echo -$1; }; f 3
### functions see positional parameters of their own
f() { shift; echo $1 $#; set -- q; echo $1; }; set -- 1 2; f a b c; echo $1 $#
### functions with other bodies
f() (x=2; echo $x); x=1; f; echo $x; g() if true; then echo if; fi; g; h() for i in 1 2; do echo $i; done; h
### functions with redirections
f() { echo out; } >file; f; cat file; f; cat file
### function keyword
function f { echo a; }; f; function g() { echo b; }; g
### a function replaces a program and a builtin
cat() { echo mine; }; cat; true() { false; }; true; echo $?; unset -f true; true; echo $?
### a function can be defined again, and in a function
f() { f() { echo second; }; echo first; }; f; f
### command runs the program behind a function
echo() { command echo "[$@]"; }; echo a b
### eval
x='echo a; echo b'; eval $x; eval "$x" ';' echo c; eval; echo $?; eval 'exit_status() { return 4; }'; exit_status; echo $?
### eval expands twice
a=b b=c; eval echo \$$a; eval "x=\"\$$a\""; echo $x; eval 'false'; echo $?
### exit ends the shell
echo a; exit 3; echo no
### exit without a number uses the last status
false; exit
### exit in a subshell, a substitution and a pipe
(exit 2); echo $?; x=$(echo a; exit 3); echo $? $x; exit 4 | true; echo $?; true | exit 5; echo $?
### set -e ends the shell after an error
set -e; true; echo a; false; echo no
### set -e and conditions
set -e; if false; then :; fi; false || true; false && true; ! true; while false; do :; done; until true; do :; done; echo a
### set -e and the last command of a list
set -e; true && false; echo no
### set -e in functions
set -e; f() { false; echo in; }; f || echo or; if f; then echo if; fi; f; echo no
### set -e in subshells
set -e; (false; echo no) || echo a; (echo b; false); echo no
### set -e and command substitution
set -e; echo $(false; echo a); x=$(true); x=$(false); echo no
### set -e and pipes
set -e; false | true; echo a; true | false; echo no
### set -e and negation
set -e; ! false; ! true; echo a; ! { false; echo b; }; echo c
### set +e
set -e; set +e; false; echo a; set -o errexit; false; echo no
### set -e with case and for
set -e; case a in a) true;; esac; for i in 1 2; do [ $i = 3 ] || true; done; echo a; for i in 1; do false; done; echo no
### pipefail
false | true; echo $?; set -o pipefail; false | true; echo $?; (exit 3) | (exit 4) | true; echo $?; true | true; echo $?
### pipes run in subshells
x=1; echo a | read x; echo $x; echo b | { read x; echo $x; }; echo $x
### a long pipe
echo a b | cat | cat | cat | { read x y; echo $y $x; }
### a pipe with loops
for i in 3 1 2; do echo $i; done | while read x; do echo "<$x>"; done
### nested structures
for i in 1 2; do case $i in 1) if true; then while :; do echo x; break; done; fi;; 2) (echo y);; esac; done
### an endless loop ends with its reader
while :; do echo y; done | { read x; echo $x; }
### semicolons and line ends
echo a;echo b
{ echo c;echo d
}
if true
then echo e
fi;echo f
### the status of an assignment and of a redirection alone
false; x=1; echo $?; false; >f; echo $?; false; x=$(false); echo $?
### the last status reaches exit traps
trap 'echo "end $?"' EXIT; (exit 7)
### exit in a trap changes the status
trap 'exit 9' EXIT; true
### exit code above 255
(exit 256); echo $?; (exit 257); echo $?
