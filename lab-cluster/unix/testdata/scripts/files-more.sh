### stat prints a whole page
printf 12345 > f; chmod 644 f; touch -d '2020-01-02 03:04:05' f; ln -s f l; mkdir d; chmod 755 d; touch -d '2020-01-02 03:04:05' d; stat f d | sed 's/Device: .*Links/Links/; /^Change/d'; stat l | sed -n '1,2p'; stat -t f | cut -d' ' -f1-6
### ls combines options
mkdir d; printf 123 > a; printf 12345 > b; touch -d '2020-01-01 00:00' a; touch -d '2021-01-01 00:00' b; touch -d '2019-01-01 00:00' d; ls -lah a b | cut -c1-50; ls -ltr | tail -n 3; ls -1t; ls -lS a b; ls -lt a b; ls -rS; ls -lrt --color=never; ls -ld . | cut -c1-10
### ls of a link to a folder
mkdir d; echo > d/f; ln -s d l; ls l; ls l/; ls -l l | cut -c1-10; ls -lL l | grep -c f; ls -F l; ls -d l; ls -lH l | wc -l; ln -s missing broken; ls broken; ls -L broken; echo $?; ls -lL broken | cut -c1-10
### ls sorts names by bytes, and folders first
touch B a _c 1 Z .d -- -x; ls; ls -A; mkdir y; ls --group-directories-first; ls ./-x; ls -- -x
### names with spaces and special characters
echo 1 > 'a b'; echo 2 > 'c*d'; echo 3 > "e'f"; ls; cat a\ b; cp 'a b' 'g h'; rm 'c*d'; mv "e'f" x; ls; mkdir -p 'm n/o p'; find . -type d -name '* *' | sort; du -a 'm n'
### cp of several kinds of targets
echo 1 > a; mkdir d; cp a d/b; cp a d/; cp a ./d/../c; ls d .; cp -t d c; ls d; cp -T a d/z; cat d/z; cp a missing/; echo $?; cp -r d/. e; ls e; mkdir f; cp -r d f/g; cp -r d f/; ls -R f
### cp overwrites with -f and keeps with -i
echo 1 > a; echo 2 > b; chmod 400 b; cp a b; cat b; echo n | cp -i a c; cat c; echo 3 > a; echo n | cp -i a c; cat c; echo y | cp -i a c; cat c; echo 4 > a; cp -if a c < /dev/null; cat c
### cp copies through links in the target
echo 1 > a; echo 2 > b; ln -s b l; cp a l; cat b; readlink l; ln -s missing m; cp a m; echo $?; ls; mkdir d; ln -s d k; cp a k; ls d; cp -r k n; readlink n; cp -rL k o; ls o; cp -R k/ p; ls p
### mv over files, folders and links
echo 1 > a; echo 2 > b; mv a b; cat b; mkdir c d; echo > d/f; mv c d; ls d; mkdir c; mv d/c . ; echo $?; ln -s b l; mv l m; readlink m; mv b m; cat m; ls; mv m d/f; ls d; mkdir -p x/y; mv x/y/ z; ls; echo y | mv -i d/f z; ls z; mv -T z w; ls w
### ln in other folders, and of missing files
mkdir d e; echo 1 > d/f; ln -s ../d/f e/l; cat e/l; ln -s /nowhere n; ls -l n | sed 's/.* n/n/'; cat n; ln d/f e/h; ls -i d/f e/h | awk '{ print $1 }' | uniq | wc -l; ln -s a; readlink a; ln -sv x y; ln -T d/f e; echo $?; ln -s d/f; cat f; ln -sb zz f; ls; readlink f; readlink 'f~'
### rm of links and read-only files
mkdir d; echo > d/f; ln -s d l; rm -r l; ls; ln -s d l; rm -rf l/; ls d; echo > r; chmod 000 r; rm r; ls; rm -rf d l; ls; rm -- -x; echo $?; rm -rf a/b/c; echo $?; echo > f; rm f/; echo $?; rm f/x; echo $?
### files without rights of the owner work for root
echo 1 > f; chmod 0 f; cat f; echo 2 >> f; cat f; test -r f; echo $?; test -x f; echo $?; ./f; echo $?; mkdir d; chmod 0 d; echo > d/f; ls d
### appending and truncating
echo 1 > f; echo 2 >> f; cat f; : > f; stat -c %s f; printf abc > f; printf X | dd of=f conv=notrunc status=none; cat f; echo; truncate -s 5 f 2>/dev/null; wc -c < f; exec 3>>f; echo d >&3; echo e >&3; exec 3>&-; cat f
### a removed file stays open
echo 1 > f; exec 3< f; rm f; cat <&3; exec 3<&-; ls
### hard links count
echo > a; ln a b; ln a c; stat -c '%h' a; rm b; stat -c '%h' a; mkdir -p d/e d/f; stat -c %h d d/e; mv d/e .; stat -c %h d; ls -l a | awk '{ print $2 }'
### mkdir and umask
umask 027; mkdir a; echo > f; stat -c '%a %n' a f; mkdir -m 777 b; stat -c %a b; mkdir -m u=rwx,go= c; stat -c %a c; mkdir -pm 700 d/e; stat -c %a d d/e; mkdir -- -x; ls -d -- -x; mkdir ''; echo $?; mkdir a b; echo $?
### paths with dots and slashes
mkdir -p a/b; echo 1 > a/b/f; cat a//b/./f a/b/../b/f ./a/b/f; cd a/b; cat ../../a/b/f; cd ..; pwd; ls b/..; cat b/f/; echo $?; cat b/f/..; echo $?
### long names are refused
n=$(printf 'n%.0s' $(seq 256)); echo > $n; echo $?; mkdir $n; touch $n 2>/dev/null; echo $?; echo > ${n#n}; ls | wc -c
### xargs and find work together
mkdir d; for i in 1 2 3; do echo $i > d/$i; done; find d -type f | sort | xargs cat; find d -type f | sort | xargs -n 1 basename; find d -type f -print0 | sort -z | xargs -0 -I{} echo '<{}>'; ls d | xargs -I% cp d/% d/%.bak; ls d; find d -name '*.bak' | xargs rm; ls d; find d -type f -exec grep -l 2 {} +; find d -type f -exec sh -c 'echo "$1"' _ {} \; | sort
### archives with paths upwards and absolute ones
mkdir -p a/b; echo 1 > a/f; cd a/b; tar cf x.tar ../f; tar tf x.tar; cd ../..; tar cf y.tar ./a/f; tar tf y.tar; tar cf z.tar "$PWD/a/f" 2>/dev/null; tar tf z.tar | grep -c '^/'; tar cf w.tar -C a f; tar tf w.tar; mkdir o; tar xvf y.tar -C o; ls o/a
### archives replace existing files
echo 1 > f; mkdir d; echo 1 > d/g; tar cf x.tar f d; echo 2 > f; echo 2 > d/g; echo 3 > d/h; tar xf x.tar; cat f d/g d/h; echo 4 > f; tar xkf x.tar; echo $?; cat f
### gzip of several files and from pipes
echo a > a; echo b > b; gzip a b; ls; zcat a.gz b.gz; gunzip a.gz b.gz; ls; cat a b | gzip -c | gzip -d; gzip -9 a; gunzip a; gzip -t a; echo $?; printf '' | gzip | gunzip | wc -c; (gzip < a; gzip < b) | gunzip
### checksums of several files
echo a > a; echo b > b; md5sum a b > s; cat s; sha1sum a b; sha256sum a - < b; md5sum -c s; rm a; md5sum -c s; echo $?; echo nonsense > t; md5sum -c t; echo $?
