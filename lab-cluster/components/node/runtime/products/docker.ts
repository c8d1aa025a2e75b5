// Docker Engine, which the kubelet reaches through cri-dockerd. Models cri-dockerd 0.3: core/, and moby's
// daemon/start.go.
// Simplified: dockerd and cri-dockerd are one process.
import { USUAL_CAPABILITIES } from '../../../../unix/system/capabilities.ts';
import { shortImageName } from './image-names.ts';
import type { RuntimeProduct } from './product.ts';
import { pullProblemOf } from './pull-problem.ts';
import { notFound, refusedAt, runcError, runcWeight } from './low-level.ts';

const DAEMON = 'Error response from daemon: ';
const START_ERROR =
  'failed to create task for container: failed to create shim task: OCI runtime create failed: runc create failed: ' +
  'unable to start container process: error during container init: ';

export const docker: RuntimeProduct = {
  name: 'docker',
  release: '28.3.3',
  service: {
    unit: 'docker',
    alias: 'cri-docker',
    program: 'dockerd',
    description: 'Docker Application Container Engine',
    documentation: 'https://github.com/moby/moby',
  },
  process: 'cri-dockerd',
  socket: '/var/run/cri-dockerd.sock',
  configurationFile: '/etc/docker/daemon.json',
  handlers: ['runc', 'io.containerd.runc.v2'],
  // { "runtimes": { "runsc": { "path": "/usr/local/bin/runsc" } } }
  addedHandlers: (text) =>
    [...text.matchAll(/"([\w-]+)"\s*:\s*\{\s*"(?:path|runtimeType)"/g)].map(([, name = '']) => name),
  cgroupPrefix: 'docker',
  cpuWeight: runcWeight,
  hidesCgroupsFromPrivileged: true,
  letsEveryonePing: true,
  capabilities: USUAL_CAPABILITIES,
  securityModule: 'AppArmor',
  appArmorProfile: 'docker-default',
  supportsUserNamespaces: false,
  clients: ['docker'],
  sharesImages: true,
  hasShortImageNames: true,
  imageIdPrefix: 'docker-pullable://',
  findsCommandEarly: false,
  pullError({ full, repository, tag, digest }, missing) {
    const registry = repository.slice(0, repository.indexOf('/'));
    const why = {
      repository:
        `pull access denied for ${shortImageName(repository)}, repository does not exist or may require 'docker login': ` +
        'denied: requested access to the resource is denied',
      tag: `manifest for ${shortImageName(full)} not found: manifest unknown: manifest unknown`,
      host: `Get "https://${registry}/v2/": dial tcp: lookup ${registry.replace(/:\d+$/, '')}: no such host`,
      refused: `Get "http://${registry}/v2/": ${refusedAt(registry, 80)}`,
      'no-login': `Head "https://${registry}/v2${repository.slice(registry.length)}/manifests/${digest || tag}": no basic auth credentials`,
      'wrong-login': 'unauthorized: authentication required',
    }[pullProblemOf(missing)];
    return { code: 'Unknown', message: `${DAEMON}${why}` };
  },
  seccompError: (container, path) =>
    `failed to generate security options for container "${container}": failed to generate seccomp security options for container: ` +
    `cannot load seccomp profile "${path}": ${notFound(path)}`,
  handlerError: (_, handler) => `failed to get sandbox runtime: no runtime for "${handler}" is configured`,
  commandError: runcError,
  execFailure: (why) => ({
    exitCode: 126,
    text: `OCI runtime exec failed: exec failed: unable to start container process: ${why}: unknown\r\n`,
  }),
  startFailure(containerId, why) {
    const message = `${START_ERROR}${why}: unknown`;
    // Models translateContainerdStartErr, which reads the exit code from the text.
    const isMissing = /executable file not found|no such file or directory/.test(why);
    const exitCode = isMissing ? 127 : why.includes('permission denied') ? 126 : 128;
    return {
      exitCode,
      reason: 'ContainerCannotRun',
      message,
      answer: `failed to start container "${containerId}": ${DAEMON}${message}`,
    };
  },
};
