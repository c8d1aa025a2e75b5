### actions of find are true, so that the next one runs
touch a; find a -print -print; find a -prune -print; find a -print0 -print | od -c
find a -printf '1' -printf '2\n' 2>/dev/null
find a -exec true {} + -print
mkdir d; (cd d; seq 1100 | xargs touch); find d -type f -exec sh -c 'for name; do echo; done' sh {} + | wc -l
### wc counts only printable bytes as words
printf ' \n' | wc -w; printf '!\n' | wc -w; printf '\037 \177\n' | wc -L; printf 'a\bb\016c d\ve\rf\n' | wc -w
### dumps stop at their limit
printf abcdef > f; od -An -c -N 3 f f; od -An -c -j 7 -N 2 f f; od -An -c -N 0 f
### repeated repetitions keep their meaning
for pattern in '(a{2})*' 'a{2}*' 'a?*' 'a{1,2}+' 'a*{2}' 'a+{2,}' 'a{2,}+' 'a+?'; do for text in '' a aa aaa; do echo "$text" | grep -Ecx "$pattern"; done | xargs; done
### env and printf print everything
env -i A=1 B=2 $(command -v env)
printf '%.0f %.1f %+.0e\n' 1e22 -1e22 1e100
### a pipeline of one command keeps the shell's variables
! a=1; echo $a $?
! true | false
{ ! { b=2; false; }; } && echo $b
### the shell names itself in errors of scripts
echo 'cat < none' > script; sh script; echo $?
echo '. ./none' > script; sh script; echo $?
echo 'cat < none' | sh; echo $?
echo 'no-program' > script; sh script; echo $?
