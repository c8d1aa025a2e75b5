// Runs the commands `why`, `flow`, `packet`, `traffic`, `machine`, `component` and `fault` against a served cluster,
// over HTTPS.
import path from 'node:path';
import type { InstallStep } from '../base/text/remedy.ts';
import type { ClusterCommand } from '../features/cluster-commands/arguments.ts';
import { beginCommand } from '../features/cluster-commands/commands.ts';
import { messageIn, type Question } from '../features/cluster-commands/questions.ts';
import { LAB_PATH, type ServedMethod } from '../host/gateway.ts';
import { errorCode } from '../host/node/disk/error-code.ts';
import { type ClusterClient, openKubeconfig } from './kubeconfig-client.ts';
import { kubectlFiles } from './kubeconfig-files.ts';
import { packageFolder } from './package-folder.ts';
import { checkOutput } from './output-file.ts';
import type { Output } from '../host/node/terminal-output.ts';
import { expectedMessage } from '../base/text/internal-error.ts';

/** Returns the exit code. */
export function runOnServedCluster(args: ClusterCommand, output: Output): Promise<0 | 1> {
  return withServedCluster(args, output, async (askCluster, namespace) => {
    const command = beginCommand(args, namespace, output.terminal?.columns);
    let step = command.next();
    while (step.done !== true) step = command.next(await askCluster(step.value));
    const { svg } = step.value;
    if (svg !== undefined) checkOutput(svg.path, 'svg').write(svg.text);
    for (const line of step.value.lines) output.out(line);
    return step.value.exitCode;
  });
}

type Asked = Question | { readonly method: ServedMethod; readonly params: object | null };

/** Connects `work` with the cluster of a kubeconfig, and prints its error. Returns the exit code. */
export async function withServedCluster<ExitCode extends number>(
  args: Pick<ClusterCommand, 'kubeconfig' | 'context'>,
  output: Output,
  work: (askCluster: (question: Asked) => Promise<unknown>, namespace: string) => Promise<ExitCode>,
): Promise<ExitCode | 1> {
  let client: ClusterClient | undefined;
  try {
    const opened = openKubeconfig(args.kubeconfig === undefined ? kubectlFiles() : [args.kubeconfig], args.context);
    client = opened;
    return await work((question) => ask(opened, question), opened.namespace);
  } catch (error) {
    output.err(`error: ${problemOf(error, client)}`);
    return 1;
  } finally {
    client?.close();
  }
}

async function ask(client: ClusterClient, question: Asked): Promise<unknown> {
  if ('path' in question) return client.send(question.path);
  const { code, text } = await client.send(`${LAB_PATH}${question.method}`, question.params ?? {});
  if (code === 200) return (JSON.parse(text, withSampleFiles) as { result: unknown }).result;
  throw new Error(code === 404 ? `${client.server} is no cluster of this release of kubelab` : messageIn(text, code));
}

/** The user's own kubectl cannot reach an address that exists only in the simulation. */
function withSampleFiles(_key: string, value: unknown): unknown {
  const step = value as Partial<InstallStep> | null;
  if (step?.do !== 'install' || step.sample === undefined) return value;
  return { ...step, url: path.join(packageFolder(), 'walkthroughs', 'samples', path.basename(step.sample)) };
}

function problemOf(error: unknown, client: ClusterClient | undefined): string {
  if (errorCode(error) === 'ECONNREFUSED')
    return `no cluster answers at ${client?.server}. Start one with "kubelab serve"`;
  return expectedMessage(error);
}
