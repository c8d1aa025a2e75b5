// What a running helm command uses: its streams, the files of its computer, and kubectl's way to the API server.
import type { Task } from '../../../base/sim/sim.ts';
import { fromByteArray } from '../../../base/text/byte-text.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Process } from '../../../unix/program.ts';
import { Context } from '../../kubectl/cli/context.ts';
import { fail } from '../../kubectl/cli/errors.ts';
import { pathProblem, sourceFilesOf } from '../../kubectl/cli/files.ts';
import { parseFlags } from '../../../base/text/commands/typed-flags.ts';
import { globalFlags as kubectlFlags } from '../../kubectl/cli/global-flags.ts';
import type { ClusterLink } from '../../kubectl/cluster-link.ts';
import type { SourceFiles } from '../../rendering/rendering.ts';
import type { GlobalFlags } from './flags.ts';

/** helm leaves the warnings of the API server to the log of client-go. */
class KubeContext extends Context {
  override warn(text: string): Task<void> {
    const [, month, day, time] = /-(..)-(..)T(.*)Z/.exec(new Date(this.dateMs).toISOString()) ?? [];
    const pid = String(this.process.pid).padStart(7);
    return this.complain(`I${month}${day} ${time}000 ${pid} warnings.go:107] ${JSON.stringify(`Warning: ${text}`)}\n`);
  }
}

export class HelmContext {
  readonly process: Process;
  readonly globals: GlobalFlags;
  /** Reads the kubeconfig at its first request. */
  readonly kube: Context;
  readonly files: SourceFiles;

  constructor(process: Process, link: ClusterLink, globals: GlobalFlags) {
    this.process = process;
    const isSet = (name: string): boolean => /^(1|t|true)$/i.test(this.variable(name));
    this.globals = { ...globals, debug: globals.debug || isSet('HELM_DEBUG') };
    const connection = {
      ...parseFlags(kubectlFlags, []).flags,
      as: globals['kube-as-user'] || this.variable('HELM_KUBEASUSER'),
      'as-group':
        globals['kube-as-group'].length > 0
          ? globals['kube-as-group']
          : this.variable('HELM_KUBEASGROUPS').split(',').filter(Boolean),
      'certificate-authority': globals['kube-ca-file'] || this.variable('HELM_KUBECAFILE'),
      context: globals['kube-context'] || this.variable('HELM_KUBECONTEXT'),
      'insecure-skip-tls-verify':
        globals['kube-insecure-skip-tls-verify'] || isSet('HELM_KUBEINSECURE_SKIP_TLS_VERIFY'),
      kubeconfig: globals.kubeconfig,
      namespace: globals.namespace || this.variable('HELM_NAMESPACE'),
      server: globals['kube-apiserver'] || this.variable('HELM_KUBEAPISERVER'),
      'tls-server-name': globals['kube-tls-server-name'] || this.variable('HELM_KUBETLS_SERVER_NAME'),
      token: globals['kube-token'] || this.variable('HELM_KUBETOKEN'),
    };
    this.kube = new KubeContext(process, link, connection, 'helm');
    this.files = sourceFilesOf(process);
  }

  /** The date in the cluster, in milliseconds since 1970. */
  get dateMs(): number {
    return this.kube.dateMs;
  }

  /** Empty if the environment does not have it. */
  variable(name: string): string {
    return toText(this.process.environment.get(name) ?? '');
  }

  /** The form of a typed path that `files` needs. */
  absolute(path: string): string {
    const names: string[] = [];
    for (const name of (path.startsWith('/') ? path : `${toText(this.process.folder)}/${path}`).split('/')) {
      if (name === '..') names.pop();
      else if (name !== '' && name !== '.') names.push(name);
    }
    return `/${names.join('/')}`;
  }

  /** Writes to standard output. Adds no line break. */
  print(text: string): Task<void> {
    return this.kube.print(text);
  }

  /** Writes to standard error. Adds no line break. */
  complain(text: string): Task<void> {
    return this.kube.complain(text);
  }

  /** Also creates the folders above the file. */
  writeFile(path: string, content: string | Uint8Array): void {
    this.writeBytes(path, typeof content === 'string' ? toBytes(content) : fromByteArray(content));
  }

  /** The same for a content with one character for each byte. */
  writeBytes(path: string, bytes: string): void {
    const { files } = this.process;
    const whole = toBytes(path);
    for (let at = whole.indexOf('/', 1); at > 0; at = whole.indexOf('/', at + 1)) files.makeFolder(whole.slice(0, at));
    const written = files.writeFile(whole, bytes);
    if (!written.ok) fail(pathProblem('open', path, written.error));
  }
}
