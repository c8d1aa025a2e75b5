// containerd, with runc. Models containerd 2.1: internal/cri/server and core/remotes.
import { USUAL_CAPABILITIES } from '../../../../unix/system/capabilities.ts';
import type { RuntimeProduct } from './product.ts';
import { pullProblemOf } from './pull-problem.ts';
import { notFound, refusedAt, runcError, runcWeight } from './low-level.ts';

const START_ERROR =
  'failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: ' +
  'unable to start container process: error during container init: ';
const DENIED =
  'pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed';

export const containerd: RuntimeProduct = {
  name: 'containerd',
  release: '2.1.4',
  service: {
    unit: 'containerd',
    program: 'containerd',
    description: 'containerd container runtime',
    documentation: 'https://github.com/containerd/containerd',
  },
  process: 'containerd',
  socket: '/run/containerd/containerd.sock',
  configurationFile: '/etc/containerd/config.toml',
  handlers: ['runc'],
  // [plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runsc]
  addedHandlers: (text) =>
    [...text.matchAll(/^\s*\[plugins\..*\.runtimes\.["']?([\w-]+)["']?\]/gm)].map(([, name = '']) => name),
  cgroupPrefix: 'cri-containerd',
  cpuWeight: runcWeight,
  hidesCgroupsFromPrivileged: false,
  letsEveryonePing: true,
  capabilities: USUAL_CAPABILITIES,
  securityModule: 'AppArmor',
  appArmorProfile: 'cri-containerd.apparmor.d',
  supportsUserNamespaces: true,
  clients: ['ctr', 'nerdctl'],
  sharesImages: false,
  hasShortImageNames: false,
  imageIdPrefix: '',
  findsCommandEarly: false,
  pullError({ full, repository, tag, digest }, missing) {
    const slash = repository.indexOf('/');
    const registry = repository.slice(0, slash);
    const url = `https://${registry}/v2${repository.slice(slash)}/manifests/${digest === '' ? tag : digest}`;
    const host = registry.replace(/:\d+$/, '');
    const why = {
      repository: DENIED,
      tag: `${full}: not found`,
      host: `failed to do request: Head "${url}": dial tcp: lookup ${host}: no such host`,
      refused: `failed to do request: Head "${url}": ${refusedAt(registry)}`,
      'no-login':
        'pull access denied, repository does not exist or may require authorization: authorization failed: no basic auth credentials',
      'wrong-login': `unexpected status from HEAD request to ${url}: 401 Unauthorized`,
    }[pullProblemOf(missing)];
    const message = `failed to pull and unpack image "${full}": failed to resolve reference "${full}": ${why}`;
    return { code: missing === 'tag' ? 'NotFound' : 'Unknown', message };
  },
  seccompError: (_, path) =>
    `failed to create containerd container: cannot load seccomp profile "${path}": ${notFound(path)}`,
  appArmorError: (profile) =>
    `failed to get container spec opts: failed to generate apparmor spec opts: apparmor profile not found ${profile}`,
  handlerError: (id, handler) =>
    `unable to get OCI runtime for sandbox "${id}": no runtime for "${handler}" is configured`,
  commandError: runcError,
  startFailure(_, why) {
    const message = `${START_ERROR}${why}`;
    return { exitCode: 128, reason: 'StartError', message, answer: message };
  },
};
