// Every command of the containers' base system. A new one needs a file in this folder or a folder below, and a line
// here.
import type { Tool } from '../tool.ts';
import { awk } from './text/awk/awk.ts';
import { base64 } from './text/base64.ts';
import { basename } from './files/basename.ts';
import { bc } from './numbers/bc/bc.ts';
import { busybox } from './system/busybox.ts';
import { cat } from './text/cat.ts';
import { checksums } from './text/checksums.ts';
import { chmod } from './files/chmod.ts';
import { chown } from './files/chown.ts';
import { chroot } from './processes/chroot.ts';
import { cksum } from './text/cksum.ts';
import { cmp } from './text/cmp.ts';
import { column } from './text/column.ts';
import { comm } from './text/comm.ts';
import { cp } from './files/cp.ts';
import { cut } from './text/cut.ts';
import { date } from './system/date.ts';
import { dc } from './numbers/dc.ts';
import { dd } from './files/dd.ts';
import { df } from './files/df.ts';
import { diff } from './text/diff/diff.ts';
import { dirname } from './files/dirname.ts';
import { dmesg } from './system/dmesg.ts';
import { dos2unix } from './text/dos2unix.ts';
import { du } from './files/du.ts';
import { echo } from './text/echo.ts';
import { env, printenv } from './processes/env.ts';
import { expand, unexpand } from './text/expand.ts';
import { expr } from './numbers/expr.ts';
import { factor } from './numbers/factor.ts';
import { falseTool } from './processes/false.ts';
import { find } from './files/find.ts';
import { fold } from './text/fold.ts';
import { free } from './system/free.ts';
import { getent } from './network/getent.ts';
import { grep } from './text/grep.ts';
import { gzip } from './files/gzip.ts';
import { head } from './text/head.ts';
import { hexdump } from './text/hexdump.ts';
import { install } from './files/install.ts';
import { join } from './text/join.ts';
import { numfmt } from './numbers/numfmt.ts';
import { hostname } from './system/hostname.ts';
import { id, whoami, groups } from './system/id.ts';
import { jq } from './text/jq/jq.ts';
import { kill } from './processes/kill.ts';
import { less } from './text/less.ts';
import { ln } from './files/ln.ts';
import { ls } from './files/ls.ts';
import { mkdir } from './files/mkdir.ts';
import { mkfifo } from './files/mkfifo.ts';
import { su } from './system/su.ts';
import { nologin } from './system/nologin.ts';
import { crontab } from './processes/crontab.ts';
import { sessions } from './processes/sessions.ts';
import { lscpu } from './system/lscpu.ts';
import { addGroup, addUser, changeUser, removeAccount } from './system/manage-accounts.ts';
import { mktemp } from './files/mktemp.ts';
import { mongosh } from './network/mongosh.ts';
import { envsubst } from './text/envsubst.ts';
import { fallocate } from './files/fallocate.ts';
import { link, unlink } from './files/link.ts';
import { ab } from './network/load/ab.ts';
import { hey } from './network/load/hey.ts';
import { pwd } from './files/pwd.ts';
import { mount, mountpoint } from './system/mount.ts';
import { mv } from './files/mv.ts';
import { amqpTools } from './network/amqp-tools.ts';
import { curl } from './network/curl/curl.ts';
import { dig, host } from './network/dig.ts';
import { busyboxHttpd } from './network/httpd.ts';
import { arp, ip, ifconfig, route } from './network/interfaces.ts';
import { nc } from './network/nc.ts';
import { pgDump } from './network/pg-dump.ts';
import { redisCli } from './network/redis-cli.ts';
import { mysqlAdmin, mysqlClient, mysqlDump } from './network/mysql-clients.ts';
import { pgIsReady, psql } from './network/postgres-clients.ts';
import { nslookup } from './network/nslookup.ts';
import { iptables, iptablesSave, ipvsadm, nft } from './network/packet-rules.ts';
import { ping, traceroute } from './network/ping.ts';
import { ss, netstat } from './network/socket-list.ts';
import { telnet } from './network/telnet.ts';
import { wget } from './network/wget.ts';
import { nice, nohup, setsid } from './processes/nice.ts';
import { nl } from './text/nl.ts';
import { nproc } from './system/nproc.ts';
import { od } from './text/od.ts';
import { openssl } from './system/openssl.ts';
import { packageManagers } from './system/package-managers.ts';
import { paste } from './text/paste.ts';
import { perl } from './text/perl/perl.ts';
import { pgrep } from './processes/pgrep.ts';
import { pidof } from './processes/pidof.ts';
import { printf } from './text/printf.ts';
import { ps } from './processes/ps.ts';
import { readlink } from './files/readlink.ts';
import { realpath } from './files/realpath.ts';
import { rev } from './text/rev.ts';
import { rm } from './files/rm.ts';
import { rmdir } from './files/rmdir.ts';
import { sed } from './text/sed/sed.ts';
import { seq } from './numbers/seq.ts';
import { sh, bash } from './processes/sh.ts';
import { shuf } from './text/shuf.ts';
import { sleep, usleep } from './processes/sleep.ts';
import { sort } from './text/sort/sort.ts';
import { split } from './files/split.ts';
import { stat } from './files/stat.ts';
import { stressNg } from './processes/stress/stress-ng.ts';
import { stress } from './processes/stress/stress.ts';
import { strings } from './text/strings.ts';
import { sync } from './files/sync.ts';
import { sysctl } from './system/sysctl.ts';
import { tac } from './text/tac.ts';
import { tail } from './text/tail.ts';
import { tar } from './files/tar.ts';
import { tee } from './text/tee.ts';
import { test } from './processes/test.ts';
import { time } from './processes/time.ts';
import { timeout } from './processes/timeout.ts';
import { top } from './processes/top.ts';
import { touch } from './files/touch.ts';
import { tr } from './text/tr.ts';
import { trueTool } from './processes/true.ts';
import { tree } from './files/tree.ts';
import { truncate } from './files/truncate.ts';
import { tty, clear, stty } from './system/tty.ts';
import { arch, uname } from './system/uname.ts';
import { uniq } from './text/uniq.ts';
import { uptime } from './system/uptime.ts';
import { nano, vi, yq } from './text/editors.ts';
import { watch } from './processes/watch.ts';
import { wc } from './text/wc.ts';
import { which } from './processes/which.ts';
import { xargs } from './processes/xargs.ts';
import { xxd } from './text/xxd.ts';
import { yes } from './text/yes.ts';

export const tools: readonly Tool[] = [
  addGroup,
  addUser,
  changeUser,
  crontab,
  lscpu,
  mkfifo,
  nologin,
  removeAccount,
  sessions,
  su,
  ab,
  amqpTools,
  arch,
  arp,
  awk,
  base64,
  basename,
  bash,
  bc,
  busybox,
  busyboxHttpd,
  cat,
  checksums,
  chmod,
  chown,
  chroot,
  cksum,
  clear,
  cmp,
  column,
  comm,
  cp,
  curl,
  cut,
  date,
  dc,
  dd,
  df,
  diff,
  dig,
  dirname,
  dmesg,
  dos2unix,
  du,
  echo,
  env,
  envsubst,
  expand,
  expr,
  factor,
  fallocate,
  falseTool,
  find,
  fold,
  free,
  getent,
  grep,
  groups,
  gzip,
  head,
  hexdump,
  hey,
  host,
  hostname,
  id,
  ifconfig,
  install,
  ip,
  join,
  numfmt,
  jq,
  kill,
  less,
  link,
  ln,
  ls,
  mkdir,
  mktemp,
  mongosh,
  mount,
  mountpoint,
  mv,
  mysqlAdmin,
  mysqlClient,
  mysqlDump,
  nano,
  nc,
  netstat,
  nice,
  nl,
  nohup,
  nproc,
  nslookup,
  iptables,
  iptablesSave,
  ipvsadm,
  nft,
  od,
  openssl,
  packageManagers,
  paste,
  perl,
  pgIsReady,
  pgrep,
  pidof,
  ping,
  printenv,
  printf,
  ps,
  psql,
  pwd,
  readlink,
  realpath,
  pgDump,
  redisCli,
  rev,
  rm,
  rmdir,
  route,
  sed,
  seq,
  setsid,
  sh,
  shuf,
  sleep,
  sort,
  split,
  ss,
  stat,
  stress,
  stressNg,
  strings,
  stty,
  sync,
  sysctl,
  tac,
  tail,
  tar,
  tee,
  telnet,
  test,
  time,
  timeout,
  top,
  touch,
  tr,
  traceroute,
  trueTool,
  tree,
  truncate,
  tty,
  uname,
  unexpand,
  uniq,
  unlink,
  uptime,
  usleep,
  vi,
  watch,
  wc,
  wget,
  which,
  whoami,
  xargs,
  xxd,
  yes,
  yq,
];
