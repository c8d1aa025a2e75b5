### ls of a missing file
ls x; echo $?
### ls of a missing and a present file
touch a; ls a x; echo $?
### ls with an unknown option
ls --nope; echo $?; ls -Y; echo $?
### ls in long form
umask 022; printf hello > file; mkdir dir; ln -s file link; chmod 640 file; ls -l | sed 's/ [A-Z][a-z][a-z] .* \([a-z]* *[->]* *[a-z]*\)$/ \1/'
### ls in long form aligns its columns
printf 1234567890123 > big; printf 1 > small; ls -ln | awk '{print $2, $3, $4}' FS='  *'; ls -ln | cut -c1-18
### ls with color
umask 022; mkdir d; touch f; ln -s f l; printf '#' > x; chmod +x x; ls --color=always; ls --color; ls --color=never
### ls marks types and sizes
mkdir d; touch x; chmod +x x; head -c 5000 /dev/zero > z; ls -F; ls -p; ls -sh z; ls -lh z | cut -d' ' -f5; ls -a; ls -A; ls -1r
### ls sorts by size and time
printf 12 > b; printf 123 > a; printf 1 > c; touch -d '2020-01-01' a; touch -d '2021-01-01' b; touch -d '2022-01-01' c; ls -S; ls -t; ls -tr; ls -lS | wc -l
### ls of folders with names
mkdir a b; touch a/1 b/2; ls a b; ls -R; ls -d a b
### ls quotes nothing in a pipe
touch 'a b' "c'd"; ls; ls -Q; ls -m
### ls without permission texts
ls -l missing 2>&1; ls '' ; echo $?
### cat of a missing file and a folder
mkdir d; cat x d; echo $?
### cat numbers lines
printf 'a\n\nb\n' | cat -n; printf 'a\n\n\n\nb\n' | cat -s; printf 'a\n\nb\n' | cat -b; printf 'a\tb\n' | cat -A
### cp without operands
cp; echo $?; cp a; echo $?
### cp of missing files and folders
cp x y; echo $?; mkdir d; cp d e; echo $?; touch f; cp f no/where; echo $?; cp f f; echo $?
### cp is verbose
touch a; mkdir d; cp -v a b; cp -rv d e; cp -v a d
### cp of several files needs a folder
touch a b c; cp a b c; echo $?; cp a b nodir; echo $?
### mv of a missing file
mv x y; echo $?; mv; echo $?; mv a; echo $?
### mv is verbose
touch a; mv -v a b; mkdir d; mv -v b d; mv -v d/b no/x; echo $?
### rm of missing files and folders
rm x; echo $?; mkdir d; rm d; echo $?; rm -f x; echo $?; rm; echo $?; rm -rf d; ls
### rm is verbose
touch a; mkdir d; touch d/f; rm -v a; rm -rv d; rm .; echo $?
### mkdir fails
mkdir d; mkdir d; echo $?; mkdir a/b; echo $?; mkdir; echo $?; mkdir -pv p/q
### rmdir fails
mkdir -p d/e; rmdir d; echo $?; rmdir x; echo $?; rmdir -v d/e
### touch fails
touch no/x; echo $?; touch; echo $?; touch -d nonsense x; echo $?
### ln fails
ln -s a b; ln -s a b; echo $?; ln x y; echo $?; ln; echo $?; ln -sfv c b; readlink b
### chmod fails and is verbose
chmod 644 x; echo $?; chmod; echo $?; touch a; chmod zzz a; echo $?; chmod 600 a; chmod -v 644 a; chmod -c 644 a; chmod -v 644 a
### chown fails
touch a; chown nouser a; echo $?; chown root:nogroup1 a; echo $?; chown root x; echo $?; chown; echo $?
### stat prints a file
printf abc > f; chmod 644 f; stat -c '%a %A %s %F %U %u %n %h' f; stat -c '%n' x; echo $?; stat; echo $?; stat -c %N f; stat --format=%s f; stat --printf='%s\n' f
### stat in full
printf abc > f; chmod 644 f; stat f | head -n 1; stat f | sed -n 2p | sed 's/IO.*R/R/;s/ *Blocks: [0-9]*//' ; stat f | sed -n 4p | sed 's/ (.*//;s/Uid.*//'; stat f | wc -l; mkdir d; stat -c %F d
### find prints formats
mkdir d; printf abc > d/f; find d -printf '%p %f %s %y %m %d\n' | sort; find . -name f -printf '%P|%h|%u\n'; find x; echo $?; find . -bad; echo $?
### find with usual tests
mkdir -p a/b; touch a/b/c.txt a/d.log; find . -type f | sort; find . -type f -name '*.txt' -exec echo found {} \;; find . -maxdepth 1 -type d | sort; find a -empty | sort; find . -type z; echo $?
### find deletes
mkdir -p a/b; touch a/b/c; find a -type f -print -delete; find a -depth
### find with an unclosed command
find . -exec echo; echo $?; find . -name; echo $?; find . -mtime x; echo $?
### du adds up sizes
mkdir d; head -c 10000 /dev/zero > d/f; du -h d/f; du -ah d | head -n 1; du -sb d/f; du -k d/f; du x; echo $?; du -c d/f; du --apparent-size -h d/f
### du with a depth
mkdir -p a/b/c; head -c 5000 /dev/zero > a/b/c/f; du -b a/b/c/f; du -d 0 a/b/c/f; du --max-depth=1 a | wc -l
### df of a missing file
df x; echo $?; for o in -h -k -i -T -hT -P; do df $o . | head -n 1 | tr -s ' '; done
### readlink and realpath
mkdir d; ln -s d l; readlink l; readlink -f l; readlink d; echo $?; readlink -f no/x; echo $?; readlink -f x; realpath l; realpath x; echo $?; realpath no/x; echo $?; realpath -e x; echo $?; realpath --relative-to=. d; readlink; echo $?
### truncate changes sizes
truncate -s 10 f; stat -c %s f; truncate -s +5 f; wc -c f; truncate -s 1K f; wc -c < f; truncate f; echo $?; truncate -s x f; echo $?
### install copies with a mode
printf x > a; install -m 600 a b; stat -c %a b; install -d x/y; ls -d x/y; install a x; ls x; install; echo $?; install -D a p/q/r; ls p/q
### mktemp makes names
mktemp -p . | wc -c; mktemp ./aXXXXXX | wc -c; mktemp ./aXX; echo $?; d=$(mktemp -d -p .); test -d $d; echo $?
### tar packs and lists
mkdir d; printf a > d/f; tar cvf a.tar d; tar tf a.tar; tar tvf a.tar | awk '{print $1, $3, $6}'; rm -r d; tar xvf a.tar; cat d/f
### tar fails
tar cf a.tar x; echo $?; tar xf no.tar; echo $?; tar; echo $?; tar cf a.tar; echo $?
### tar removes the leading slash
mkdir d; printf a > d/f; tar cf a.tar $PWD/d; echo $?; tar tf a.tar | sed 's/tmp.[^/]*/tmp/'
### tar compresses
mkdir d; printf a > d/f; tar czf a.tgz d; tar tzf a.tgz; tar -C d -cf b.tar f; tar tf b.tar; tar xf a.tgz -C no; echo $?; printf abc > bad; tar tf bad; echo $?
### tar extracts a missing member
touch a; tar cf a.tar a; tar xf a.tar b; echo $?
### tee appends
printf 'a\n' | tee f; printf 'b\n' | tee -a f; cat f; printf x | tee no/f; echo " $?"
### split cuts files
seq 5 > f; split -l 2 f; ls; cat xac; split -b 4 -d f p; ls p*; split -n 2 f q 2>/dev/null; ls q*; split x; echo $?
### cmp compares
printf abc > a; printf abd > b; cmp a b; echo $?; cmp -s a b; echo $?; cmp a x; echo $?; printf ab > c; cmp a c; echo $?
### basename and dirname
basename /a/b.txt .txt; dirname /a/b; basename; echo $?; dirname; echo $?; basename -a a/b c/d; basename -s .c x.c
### file types with test
mkfifo p; ls -l p | cut -c1-10; stat -c %F p; mkfifo p; echo $?; test -p p; echo $?
### head and tail of missing files
head x; echo $?; tail x; echo $?; mkdir d; head d; echo $?; tail d; echo $?
### sha256sum checks
printf abc > f; sha256sum f > s; cat s; sha256sum -c s; echo x >> f; sha256sum -c s; echo $?; md5sum x; echo $?; md5sum f
