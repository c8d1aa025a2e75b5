// CRI-O, with crun. Models CRI-O 1.34: server/, internal/oci and internal/storage.
import { shortImageName } from './image-names.ts';
import type { RuntimeProduct } from './product.ts';
import { pullProblemOf } from './pull-problem.ts';
import { crunError, crunWeight, notFound, refusedAt } from './low-level.ts';

export const crio: RuntimeProduct = {
  name: 'cri-o',
  release: '1.34.0',
  service: {
    unit: 'crio',
    alias: 'cri-o',
    program: 'crio',
    description: 'Container Runtime Interface for OCI (CRI-O)',
    documentation: 'https://github.com/cri-o/cri-o',
  },
  process: 'crio',
  socket: '/var/run/crio/crio.sock',
  configurationFile: '/etc/crio/crio.conf',
  handlers: ['crun', 'runc'],
  // [crio.runtime.runtimes.runsc]
  addedHandlers: (text) =>
    [...text.matchAll(/^\s*\[crio\.runtime\.runtimes\.([\w-]+)\]/gm)].map(([, name = '']) => name),
  cgroupPrefix: 'crio',
  cpuWeight: crunWeight,
  hidesCgroupsFromPrivileged: false,
  letsEveryonePing: false,
  capabilities: [
    'CHOWN',
    'DAC_OVERRIDE',
    'FSETID',
    'FOWNER',
    'SETGID',
    'SETUID',
    'SETPCAP',
    'NET_BIND_SERVICE',
    'KILL',
  ],
  securityModule: 'SELinux',
  appArmorProfile: 'crio-default',
  supportsUserNamespaces: true,
  clients: ['podman'],
  sharesImages: true,
  hasShortImageNames: false,
  imageIdPrefix: '',
  findsCommandEarly: true,
  pullError({ full, repository, tag, digest }, missing) {
    const registry = repository.slice(0, repository.indexOf('/'));
    const manifest = `reading manifest ${digest === '' ? tag : digest} in ${repository}`;
    const url = `https://${registry}/v2/`;
    const why = {
      repository: `${manifest}: requested access to the resource is denied`,
      tag: `${manifest}: manifest unknown`,
      host: `pinging container registry ${registry}: Get "${url}": dial tcp: lookup ${registry.replace(/:\d+$/, '')}: no such host`,
      refused: `pinging container registry ${registry}: Get "${url}": ${refusedAt(registry)}`,
      'no-login': `${manifest}: authentication required`,
      'wrong-login': `${manifest}: authentication required`,
    }[pullProblemOf(missing)];
    const image = `initializing source docker://${shortImageName(full)}: ${why}`;
    const message = `unable to pull image or OCI artifact: pull image err: ${image}; artifact err: get manifest: build image source: ${why}`;
    return { code: 'Unknown', message };
  },
  seccompError: (_, path) => `setup seccomp: unable to load local profile "${path}": ${notFound(path)}`,
  handlerError: (_, handler) =>
    `failed to find runtime handler ${handler} from runtime list map[crun:0xc0004a6000 runc:0xc0004a6160]`,
  commandError: crunError,
  execFailure: (why) => ({ exitCode: 1, text: `${why}\n` }),
  startFailure(_, why) {
    const message = `container create failed: ${why}`;
    return { exitCode: 128, reason: 'Error', message, answer: message };
  },
};
