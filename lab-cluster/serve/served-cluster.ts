// Runs the commands `why`, `packet`, `machine`, `component` and `fault` against a served cluster, over HTTPS.
import { homedir } from 'node:os';
import path from 'node:path';
import type { ClusterCommand } from '../cluster-commands/arguments.ts';
import { beginCommand } from '../cluster-commands/commands.ts';
import { messageIn, type Question } from '../cluster-commands/questions.ts';
import { LAB_PATH } from '../host/gateway.ts';
import { errorCode } from './error-code.ts';
import { type ClusterClient, openKubeconfig } from './kubeconfig-client.ts';
import type { Output } from './run.ts';

/** Returns the exit code. */
export async function runOnServedCluster(args: ClusterCommand, output: Output): Promise<0 | 1> {
  let client: ClusterClient | undefined;
  try {
    client = openKubeconfig(args.kubeconfig ?? defaultKubeconfig(), args.context);
    const command = beginCommand(args);
    let step = command.next();
    while (step.done !== true) step = command.next(await ask(client, step.value));
    for (const line of step.value.lines) output.out(line);
    return step.value.exitCode;
  } catch (error) {
    output.err(`error: ${problemOf(error, client)}`);
    return 1;
  } finally {
    client?.close();
  }
}

async function ask(client: ClusterClient, question: Question): Promise<unknown> {
  if ('path' in question) return client.send(question.path);
  const { code, text } = await client.send(`${LAB_PATH}${question.method}`, question.params);
  if (code === 200) return (JSON.parse(text) as { result: unknown }).result;
  throw new Error(code === 404 ? `${client.server} is no cluster of this release of kubelab` : messageIn(text, code));
}

function defaultKubeconfig(): string {
  const [first = ''] = (process.env['KUBECONFIG'] ?? '').split(path.delimiter);
  return first === '' ? path.join(homedir(), '.kube', 'config') : first;
}

function problemOf(error: unknown, client: ClusterClient | undefined): string {
  if (errorCode(error) === 'ECONNREFUSED') return `no cluster answers at ${client?.server}. Start one with "kubelab serve"`;
  return error instanceof Error ? error.message : String(error);
}
