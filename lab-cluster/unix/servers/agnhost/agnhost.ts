// agnhost: the tool of the Kubernetes tests. Its command line says what it does: netexec, serve-hostname, porter, pause
// …
import { pflagProblem, scanFlags } from '../../../base/text/flags.ts';
import type { Bytes } from '../../program.ts';
import { defineServer } from '../../tool.ts';
import { webhook } from './admission-webhook.ts';
import { conversionWebhook } from './conversion-webhook.ts';
import { healthChecking } from './grpc-health-checking.ts';
import { guestbook } from './guestbook.ts';
import { issuerDiscovery } from './issuer-discovery.ts';
import { mounttest } from './mounttest.ts';
import { netexec } from './netexec.ts';
import { nettest } from './nettest.ts';
import {
  connect,
  dnsServerList,
  dnsSuffix,
  entrypointTester,
  etcHosts,
  logsGenerator,
  pause,
} from './small-commands.ts';
import { liveness, porter, serveHostname, testWebserver } from './small-servers.ts';
import type { Flags, Subcommand } from './subcommand.ts';

const SUBCOMMANDS: ReadonlyMap<Bytes, Subcommand> = new Map([
  ['connect', connect],
  ['crd-conversion-webhook', conversionWebhook],
  ['dns-server-list', dnsServerList],
  ['dns-suffix', dnsSuffix],
  ['entrypoint-tester', entrypointTester],
  ['etc-hosts', etcHosts],
  ['grpc-health-checking', healthChecking],
  ['guestbook', guestbook],
  ['liveness', liveness],
  ['logs-generator', logsGenerator],
  ['mounttest', mounttest],
  ['netexec', netexec],
  ['nettest', nettest],
  ['pause', pause],
  ['porter', porter],
  ['serve-hostname', serveHostname],
  ['test-service-account-issuer-discovery', issuerDiscovery],
  ['test-webserver', testWebserver],
  ['webhook', webhook],
]);

/** Every subcommand has the flags of klog. Simplified: they change nothing. */
const LOG_FLAGS: Flags = { v: 0, vmodule: '', 'log-flush-frequency': '', alsologtostderr: false, logtostderr: true };

export const agnhost = defineServer({
  names: ['agnhost', 'agnhost-2'],
  folder: '/bin',
  *run(process) {
    const words = process.argv.slice(1);
    const name = words.find((word) => !word.startsWith('-')) ?? 'pause';
    const subcommand = SUBCOMMANDS.get(name);
    if (subcommand === undefined) {
      yield* process.notSimulated(`\`agnhost ${name}\``);
      return 1;
    }
    // The image serve_hostname has an older program, whose long flags need only one dash.
    const line = readLine(
      subcommand,
      subcommand === serveHostname ? words.map((word) => word.replace(/^-(?=\w\w)/, '--')) : words,
    );
    if (typeof line !== 'string') return yield* subcommand.run(process, line.flags, line.operands.slice(1));
    yield* process.complain(`Error: ${line}\n`);
    return 1;
  },
});

/** Returns the flags and operands, or an error. */
function readLine(
  { flags: defaults, letters = {} }: Subcommand,
  words: readonly Bytes[],
): { flags: Flags; operands: Bytes[] } | string {
  const flags = { ...LOG_FLAGS, ...defaults };
  const operands: Bytes[] = [];
  const find = (written: string): string | undefined => {
    const name = letters[written] ?? written.replace(/^--?/, '');
    return Object.keys(flags).find((known) => known === name.replaceAll('_', '-'));
  };
  for (const token of scanFlags(words, {
    style: 'pflag',
    find,
    valueKind: (name) => (typeof flags[name] === 'boolean' ? 'none' : 'required'),
  })) {
    if (token.type === 'operand') operands.push(token.word);
    else if (token.type === 'flag') {
      const { flag, value = 'true' } = token;
      const type = typeof flags[flag];
      if (type === 'string') flags[flag] = value;
      else if (type === 'number' && /^[-+]?\d+$/.test(value)) flags[flag] = Number(value);
      else if (type === 'boolean' && /^(?:[01tf]|true|false)$/i.test(value)) flags[flag] = /^[1t]/i.test(value);
      else
        return `invalid argument "${value}" for "--${flag}" flag: strconv.Parse${type === 'number' ? 'Int' : 'Bool'}: parsing "${value}": invalid syntax`;
    } else if (token.type !== 'dashes') return pflagProblem(token);
  }
  return { flags, operands };
}
