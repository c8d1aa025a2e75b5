### tar packs and unpacks a folder
mkdir -p a/b; echo 1 > a/f; echo 2 > a/b/g; ln -s f a/l; chmod 640 a/f; tar cf x.tar a; rm -r a; tar xf x.tar; find a | sort; cat a/f a/b/g; readlink a/l; stat -c %a a/f
### tar lists an archive
mkdir a; printf 12345 > a/f; ln -s f a/l; chmod 644 a/f; chmod 755 a; touch -d '2020-01-02 03:04:05' a/f; touch -h -d '2020-01-02 03:04:05' a/l; touch -d '2020-01-02 03:04:05' a; tar cf x.tar a/f a/l; tar tf x.tar; tar tvf x.tar; tar -t -f x.tar a/f; tar tf x.tar missing; echo $?
### tar works through pipes, as kubectl cp does it
mkdir -p src/d dst; echo hello > src/d/f; tar cf - src | tar xmf - -C dst; cat dst/src/d/f; cd src; tar cf - d/f | tar tf -
### tar compresses with -z
echo 1 > f; tar czf x.tgz f; rm f; tar xzf x.tgz; cat f; tar tzf x.tgz; zcat x.tgz | tar tf -
### tar prints names with -v, and content with -O
mkdir a; echo 1 > a/f; tar cvf x.tar a; tar xvf x.tar; tar xOf x.tar a/f; tar cvf - a | wc -c
### tar reports errors
tar cf x.tar missing; echo $?; tar xf missing.tar; echo $?; echo text > f; tar xf f; echo $?; tar cf y.tar; echo $?; tar xf x.tar -C missing; echo $?; tar 2>/dev/null; echo $?
### tar keeps names of any length, and hard links
n=$(printf 'n%.0s' 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23 24 25 26 27 28 29 30 31 32 33 34 35 36 37 38 39 40 41 42 43 44 45 46 47 48 49 50); mkdir -p $n/$n/$n; echo 1 > $n/$n/$n/f; tar cf x.tar $n; rm -r $n; tar xf x.tar; cat $n/$n/$n/f; echo 2 > a; ln a b; tar cf y.tar a b; tar tvf y.tar | cut -c1-10; rm a b; tar xf y.tar; stat -c %h a
### tar can leave out names
mkdir a; echo > a/x; echo > a/y; tar cf x.tar a; mkdir d; tar xf x.tar -C d --strip-components 1; ls d; tar tf x.tar a/x
### gzip and gunzip replace files
echo hello > f; gzip f; ls; gunzip f.gz; ls; cat f; gzip -k f; ls; gzip f; echo $?; gzip -f f; ls; gunzip -c f.gz; zcat f.gz; gzip -dc f.gz; cat f.gz | gunzip
### gzip reports errors
gzip missing; echo $?; echo x > f; gunzip f; echo $?; zcat f; echo $?; cp f g.gz; gunzip g.gz; echo $?; gunzip -t g.gz; echo $?
### digests of files
printf hello > f; md5sum f; sha1sum f; sha256sum f; sha256sum < f; printf '' | md5sum; md5sum missing; echo $?; md5sum f > s; md5sum -c s; printf x > f; md5sum -c s; echo $?; md5sum -c -s s; echo $?
### base64 encodes and decodes
printf 'hello world' | base64; printf 'hello world' | base64 | base64 -d; echo; head -c 100 /dev/zero | base64; head -c 30 /dev/zero | base64 -w 10; printf abc | base64 -w 0; echo; printf 'aGk=' | base64 -d; echo; base64 missing; echo $?; printf '\377\376' | base64; printf '' | base64
