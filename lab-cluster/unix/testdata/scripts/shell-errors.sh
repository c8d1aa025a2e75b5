### a command that does not exist
nosuch; echo $?; nosuch a b | cat; ./nosuch; echo $?; /no/such; echo $?
### a file that is not executable
echo 'echo a' >f; ./f; echo $?; /; echo $?; ./; echo $?
### a script without a first line for its interpreter
echo 'echo "a $1 $#"; exit 3' >f; chmod +x f; ./f x y; echo $?
### a script with an interpreter
printf '#!/bin/sh\necho "a $1"\n' >f; chmod +x f; ./f x; PATH=.:$PATH; f y
### errors in a script file name the line
printf 'cd /nofolder\nnosuch\n\necho $((1/0))\necho not here\n' >f; sh f; echo $?; sh ./f 2>&1 | cat
### a script file with a syntax error
printf 'echo a\nif\nfi\n' >f; sh f; echo $?
### a script file that does not exist
sh nofile; echo $?; sh ./no/file; echo $?
### errors in functions and sourced files name the line
printf 'f() {\n  cd /nofolder\n}\nf\n' >f; . ./f; sh f
### errors of a shell in a shell
sh -c 'cd /nofolder'; sh -c nosuch; echo $?; sh -c 'cd /nofolder' name; sh -c nosuch name; echo $?
### arguments of sh -c
sh -c 'echo $0 $1 $#' a b c; sh -c 'echo $0 $#'; sh -c; echo $?
### options of sh
sh -ec 'false; echo no'; echo $?; sh -e -c 'false; echo no'; echo $?; sh -uc 'echo $x'; echo $?; sh -xc 'echo a'; sh -o pipefail -c 'false | true'; echo $?; sh +e -c 'false; echo a'
### a script from standard input
echo 'echo a; echo $0 $#' | sh; echo 'echo $1 $#' | sh -s x y; echo 'echo a
nosuch
cd /nofolder
echo )' | sh; echo $?
### missing then
if true; fi
### missing fi
if true; then echo
### missing do
for x in a b; echo; done
### missing done
while true; do echo a
### an unexpected word
echo a
done
### an unexpected parenthesis
echo )
### an unexpected operator
echo a
| cat
### two operators
echo a && && echo b
### an empty command
echo a; ; echo b
### an unfinished list
true &&
### an unfinished pipe
true |
### an unfinished quote
echo 'a
### an unfinished double quote
echo a; echo "b
c
### an unfinished command substitution
echo $(echo a
### an unfinished backquote
echo `echo a
### an unfinished parameter
echo ${a
### an unfinished group
{ echo a
### an unfinished subshell
(echo a
### an unfinished case
case a in a) echo
### a case without in
case a b
### a wrong loop variable
for 1 in a; do :; done
### an empty subshell
()
### an empty group
{ }
### an empty body
while true; do done
### a redirection without a file
cat <
### a redirection before an operator
cat < ;
### lines before a syntax error are run
echo a
echo b; echo c
if
### a syntax error in eval
eval 'echo )'; echo not here
### a syntax error in a command substitution
echo $(if); echo not here
### arrays are unknown
a=(1 2); echo not here
### here-strings are unknown
cat <<<a
### a function without a body
f()
### a function with a wrong name
1f() { echo a; }; 1f
### an unfinished here-document
cat <<E
a
### commands after an error in a subshell
(echo ${x?}; echo no); (exit 3; echo no); echo $?
### too many closing words
if true; then echo a; fi fi
### words after a compound command
{ echo a; } b
### an unfinished function
f() { echo a
### else without if
else echo a
### a reserved word after an operator
true && then
### a quoted unfinished text in a substitution
echo $(echo "a)
### a script from standard input whose commands read its lines
printf 'read x\nthis line\necho "got $x"\ncat\nrest 1\nrest 2' | sh; printf 'if true\nthen\necho a; exit 3\nfi\necho no\n' | sh; echo $?
### an error in a script from standard input
printf 'f() {\n  cd /nofolder\n}\nf\n\ncd /nofolder\ncat <<E\n$1\nE\nfalse' | sh -s arg; echo $?; printf 'echo a\nif' | sh; echo $?
