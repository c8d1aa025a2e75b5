### finds everything below a folder
mkdir -p a/b/c d; echo > a/f; echo > a/b/g.txt; find a | sort; echo; find . -name '*.txt'; find a d -type f | sort; find missing; echo $?; cd a; find | sort
### tests names and types
mkdir -p a/b; echo > a/One.TXT; echo > a/two.txt; ln -s two.txt a/l; find a -iname '*.txt' | sort; find a -name '[ot]*' ; find a -path 'a/b*'; find a -type l; find a -type d | sort; find a ! -type d | sort; find a -name 'no*'
### combines tests
echo > a; echo > b; echo > c; find . -name a -o -name b | sort; find . \( -name a -o -name b \) -a ! -name b; find . -type f -name a -print -o -name c -print | sort; find . -name a -a -name b
### limits the depth
mkdir -p a/b/c/d; find a -maxdepth 1 | sort; find a -mindepth 2 | sort; find a -maxdepth 0; find a -depth; find a -mindepth 1 -maxdepth 1
### prunes folders
mkdir -p a/skip/x a/keep/y; find a -name skip -prune -o -print | sort
### compares sizes and times
printf 12345 > small; head -c 3000 /dev/zero > large; touch -d '2000-01-01' old; : > empty; find . -type f -size +2 ; find . -type f -size -2 | sort; find . -size 5c; find . -size +1k; find . -type f -mtime +30; find . -type f -mtime -1 | sort; find . -empty | sort; find . -newer old -name small; find . -mmin +5 -type f
### tests permissions and owners
echo > a; echo > b; chmod 755 a; chmod 600 b; find . -perm 600; find . -type f -perm -100; find . -type f -perm /111; find . -type f -executable; find . -type f -user root | sort; find . -type f -user 12; ln a c; find . -type f -links 2 | sort; find . -samefile a | sort
### runs commands
mkdir d; echo 1 > d/a; echo 2 > d/b; find d -type f -exec cat {} \; | sort; find d -type f -exec echo {} + | tr ' ' '\n' | sort; find d -name a -exec echo 'found: {}' \; ; find d -type f -exec false \; -print; find d -name a -exec test -f {} \; -print; find d -name a -exec nosuchprogram {} \; ; echo $?
### separates names with zero bytes
mkdir 'a b'; echo > 'a b/c d'; find . -type f -print0 | xargs -0 ls; find . -type f -print0 | tr '\0' '\n'
### reports wrong expressions
find . -name; echo $?; find . -type f -newer missing; echo $?; find . -maxdepth 1 -quit; find . -name x -exec echo; echo $?
### follows links with -L
mkdir a; echo > a/f; ln -s a l; find l; find -L l | sort; find -H l | sort; find l/ | sort; find -L . -type l
### xargs runs commands with words of the input
echo a b c | xargs echo; printf 'a\nb c\n"d e"\n' | xargs -n 1 echo; printf '1\n2\n3\n' | xargs -n 2; printf 'a b\nc\n' | xargs -I X echo '[X]'; echo | xargs echo none; printf '' | xargs -r echo none; printf '' | xargs echo none; echo 'a\ b' | xargs -n 1
### xargs passes exit codes on
echo a | xargs false; echo $?; echo a | xargs sh -c 'exit 3'; echo $?; echo a | xargs sh -c 'exit 255'; echo $?; echo a | xargs nosuchprogram; echo $?; echo a | xargs -t echo; printf 'a\0b' | xargs -0 -n1 echo; echo a END b | xargs -E END echo; printf 'a b\n' | xargs -I{} sh -c 'echo {} {}'
