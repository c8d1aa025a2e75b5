// Runs commands with bash and a stock kubectl against a cluster of their own, whose time passes only while that kubectl
// waits for it.
import { spawn } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createDirectLink } from '../../features/computer/direct-link.ts';
import type { Gateway, Serving } from '../../host/gateway.ts';
import { serveDirectory } from '../../host/node/https/serve-directory.ts';
import type { Cluster } from '../../index.ts';
import type { Group } from './groups.ts';
import { type OurAnswer, preparedCluster } from './our-kubectl.ts';
import { transcriptOf } from './transcript.ts';

const COMMAND_LIMIT_MS = 60_000;
const TICK_MS = 4;

/**
 * Names the kubeconfig in every call, except where a command tests the variable. The flag must not stand before an
 * unknown command.
 */
const KUBECTL_FUNCTION = `kubectl() {
  if [[ -n $KUBECONFIG && $1 == config ]]; then "$STOCK" "$@"
  elif [[ $# == 0 || $1 == -* ]]; then "$STOCK" --kubeconfig="$HOME/.kube/config" "$@"
  else "$STOCK" "$1" --kubeconfig="$HOME/.kube/config" "\${@:2}"; fi
}`;

export class StockKubectl {
  readonly #home = realpathSync(mkdtempSync(path.join(tmpdir(), 'kubelab-test-')));
  readonly #folder = path.join(this.#home, 'workspace');
  readonly #binary: string;
  readonly #cluster: Cluster;
  #serving: Serving | undefined;
  #pendingRequests = 0;

  constructor(binary: string, group: Group) {
    this.#binary = binary;
    this.#cluster = preparedCluster(group);
    for (const folder of [this.#folder, path.join(this.#home, '.kube')]) mkdirSync(folder);
    for (const [name, text] of Object.entries(group.files ?? {})) {
      mkdirSync(path.dirname(path.join(this.#folder, name)), { recursive: true });
      writeFileSync(path.join(this.#folder, name), text);
    }
  }

  async start(): Promise<void> {
    this.#serving = await serveDirectory(this.#gateway(), { dir: this.#home });
    copyFileSync(this.#serving.kubeconfig, path.join(this.#home, '.kube/config'));
  }

  async stop(): Promise<void> {
    await this.#serving?.close();
    rmSync(this.#home, { recursive: true, force: true });
  }

  /**
   * Runs the command at the same virtual time as our kubectl did. Returns its transcript, with the paths of the
   * simulated computer.
   */
  async run(command: string, { startUs, endUs }: OurAnswer): Promise<string> {
    if (this.#serving === undefined) throw new Error('the server did not start');
    const { server } = this.#serving;
    this.#cluster.runUntil(Math.max(startUs, this.#cluster.nowUs));
    const child = spawn('bash', ['-c', `${KUBECTL_FUNCTION}\n${command}`], {
      cwd: this.#folder,
      // Without KUBERNETES_MASTER, a kubeconfig that names no server would lead to localhost:8080.
      env: {
        PATH: process.env['PATH'],
        HOME: this.#home,
        TZ: 'UTC',
        LC_ALL: 'C',
        STOCK: this.#binary,
        KUBERNETES_MASTER: server,
      },
      timeout: COMMAND_LIMIT_MS,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    const printed = { stdout: '', stderr: '' };
    for (const stream of ['stdout', 'stderr'] as const)
      child[stream].setEncoding('utf8').on('data', (part: string) => (printed[stream] += part));
    const timer = this.#passTime(endUs);
    const exitCode = await new Promise<number>((resolve) => child.on('close', (code) => resolve(code ?? -1)));
    clearInterval(timer);
    return transcriptOf({ ...printed, exitCode })
      .replaceAll(` --kubeconfig=${this.#home}/.kube/config`, '')
      .replaceAll(new URL(server).host, 'kube-apiserver:6443')
      .replaceAll(`${path.dirname(this.#binary)}/kubectl`, '/usr/local/bin/kubectl')
      .replaceAll(this.#folder, '/workspace')
      .replaceAll(this.#home, '/root');
  }

  /**
   * A request gets the time for its answer. A kubectl that stays silent waits for a change, so time passes up to the
   * end of our run.
   */
  #passTime(endUs: number): NodeJS.Timeout {
    const cluster = this.#cluster;
    let seen = cluster.inputs.length;
    let quietTicks = Number.NEGATIVE_INFINITY;
    return setInterval(() => {
      while (this.#pendingRequests > 0) cluster.step();
      quietTicks = cluster.inputs.length === seen ? quietTicks + 1 : 0;
      seen = cluster.inputs.length;
      const isBehind = cluster.nowUs < endUs;
      const ms =
        quietTicks < 0
          ? 0
          : quietTicks < 5
            ? TICK_MS
            : quietTicks < 80
              ? 0
              : isBehind
                ? 100
                : quietTicks < 750
                  ? 0
                  : TICK_MS;
      cluster.runUntil(cluster.nowUs + ms * 1000);
    }, TICK_MS);
  }

  #gateway(): Gateway {
    const cluster = this.#cluster;
    const link = createDirectLink(cluster);
    return {
      ...link,
      get dateMs() {
        return cluster.dateMs;
      },
      send: (request, done) => {
        this.#pendingRequests++;
        link.send(request, (result) => {
          this.#pendingRequests--;
          done(result);
        });
      },
      signerCertificate: cluster.signerCertificate,
      reject: (request, refusal) => cluster.reject(request, refusal),
      etcdMembers: [],
      acceptsEtcdClients: () => false,
    };
  }
}
