// The program openssl, as far as keys, requests and certificates need it. Its output is that of OpenSSL 3.0.
// Its keys follow from the simulation's random numbers, so they protect nothing outside of it.
import type { Task } from '../../base/sim/sim.ts';
import type { Process } from '../program.ts';
import { ToolFailure } from '../text/tool-failure.ts';
import { base64, digestCommand, rand } from './byte-commands.ts';
import { Call, type Command, notSimulated, optionList } from './command.ts';
import { ec, ecparam, genpkey, genrsa, pkey, rsa } from './key-commands.ts';
import { req } from './req.ts';
import { sClient } from './s-client.ts';
import { verify } from './verify.ts';
import { x509 } from './x509.ts';
import { recordError } from '../unsimulated.ts';

const version: Command = {
  options: 'v',
  run: (call) => call.write('OpenSSL 3.0.19 27 Jan 2026 (Library: simulated by kubelab)\n'),
};

const COMMANDS: ReadonlyMap<string, Command> = new Map(
  Object.entries({
    ...{
      base64,
      dgst: digestCommand('sha256'),
      ec,
      ecparam,
      enc: base64,
      genpkey,
      genrsa,
      md5: digestCommand('md5'),
      pkey,
      rand,
      req,
      rsa,
      s_client: sClient,
    },
    ...{ sha1: digestCommand('sha1'), sha256: digestCommand('sha256'), verify, version, x509 },
  }),
);

export function* runOpenssl(process: Process): Task<number> {
  const [, name = 'help', ...words] = process.argv;
  const names = [...COMMANDS.keys()].join(' ');
  try {
    if (/^(?:-{0,2}help|-h)$/.test(name))
      return yield* help(process, `Usage: openssl COMMAND [options]\nCommands: ${names}\n`);
    const command = COMMANDS.get(name) ?? notSimulated(`the command ${name}. It knows: ${names}`);
    if (words.some((word) => /^--?help$/.test(word)))
      return yield* help(process, `Usage: ${name} [options]\nOptions: ${optionList(command)}\n`);
    return (yield* command.run(new Call(process, name, command))) ?? 0;
  } catch (error) {
    if (!(error instanceof ToolFailure)) throw error;
    recordError(process, error);
    yield* process.complain(`${error.message}\n`);
    return error.exitCode ?? 1;
  }
}

function* help(process: Process, text: string): Task<number> {
  yield* process.complain(text);
  return 0;
}
