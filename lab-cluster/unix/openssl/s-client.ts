// `openssl s_client`: shows a server's version of TLS and its certificates, then connects it with standard input and
// output.
// Simplified: the lines about keys, signatures, sizes and session tickets are left out, and each version has one
// cipher.
import type { Task } from '../../base/sim/sim.ts';
import { isIpv4 } from '../../base/text/ip.ts';
import { pemOf } from '../../base/x509/pem.ts';
import { errorText } from '../files/error-text.ts';
import { parseUrl } from '../http/url.ts';
import type { Bytes } from '../program.ts';
import type { Certificate } from '../sockets/certificate.ts';
import { openConnection, type OpenConnection } from '../sockets/descriptors.ts';
import { resolveHost } from '../sockets/resolver.ts';
import { cipherOf, HANDSHAKE_ERRORS, shakeHands, TLS_VERSIONS } from '../sockets/tls.ts';
import { relay } from '../tools/network/relay.ts';
import { blocksOf, type Call, type Command, fail } from './command.ts';
import { printName } from './names.ts';
import { certificatesOf } from './requests.ts';
import { type ChainProblem, loadAll, problemsOf } from './verify.ts';

/** In the order of `TLS_VERSIONS`. */
const VERSION_OPTIONS = ['tls1', 'tls1_1', 'tls1_2', 'tls1_3'];
const NO_HANDSHAKE = '---\nno peer certificate available\n---\nNew, (NONE), Cipher is (NONE)\n---\n';

export const sClient: Command = {
  options: [
    'connect= servername= noservername CAfile= verify_return_error showcerts brief quiet ign_eof 4 min_protocol= max_protocol=',
    ...VERSION_OPTIONS.flatMap((name) => [name, `no_${name}`]),
  ].join(' '),
  takesOperands: true,
  *run(call) {
    const { process } = call;
    const versions = offeredVersions(call);
    const target = call.value('connect') ?? call.operands[0] ?? 'localhost';
    const url = parseUrl(target.includes(':') ? target : `${target}:4433`);
    if (url === undefined || target.includes('/'))
      return call.misuse('-connect argument or target parameter malformed or ambiguous');
    const { connection, close } = yield* connect(call, url.host, url.port);
    const isShort = call.has('brief', 'quiet');
    if (!isShort) yield* process.print('CONNECTED(00000003)\n');
    const name = call.value('servername') ?? (call.has('noservername') || isIpv4(url.host) ? '' : url.host);
    const begun = yield* shakeHands(connection, name, versions);
    if (!begun.ok) {
      if (!isShort) yield* process.print(NO_HANDSHAKE);
      return fail(HANDSHAKE_ERRORS[begun.why]);
    }
    if (begun.certificate?.pem === undefined)
      yield* process.notSimulated(`the whole certificate of ${url.host}`, 'openssl: ');
    yield* describeHandshake(call, begun.version, begun.certificate);
    const waits = call.has('quiet', 'ign_eof');
    let hasInputEnded = false;
    yield* relay(
      process,
      connection,
      waits ? { keepsOutput: true } : { onInputEnd: () => void (hasInputEnded = true) },
    );
    if (hasInputEnded) yield* process.complain('DONE\n');
    close();
    return 0;
  },
};

function offeredVersions(call: Call): readonly string[] {
  const only = VERSION_OPTIONS.filter((name) => call.has(name));
  if (only.length > 1) fail('Cannot supply multiple protocol flags');
  const bound = (option: string, unset: number): number => {
    const value = call.value(option) ?? 'None';
    if (value === 'None') return unset;
    return TLS_VERSIONS.includes(value)
      ? TLS_VERSIONS.indexOf(value)
      : fail(`Call to SSL_CONF_cmd(-${option}, ${value}) failed`);
  };
  const [min, max] = [bound('min_protocol', 0), bound('max_protocol', TLS_VERSIONS.length)];
  return TLS_VERSIONS.filter((_, index) => {
    const name = VERSION_OPTIONS[index];
    return index >= min && index <= max && !call.has(`no_${name}`) && (only[0] ?? name) === name;
  });
}

function* connect({ process }: Call, host: Bytes, port: number): Task<OpenConnection> {
  const found = yield* resolveHost(process, host);
  if (!found.ok) return fail('BIO_lookup_ex:system lib:Name or service not known\nconnect:errno=2');
  const opened = yield* openConnection(process, found.address, port);
  if (opened.ok) return opened.value;
  const number = opened.error === 'ECONNREFUSED' ? 111 : opened.error === 'ETIMEDOUT' ? 110 : 101;
  return fail(`BIO_connect:${errorText(opened.error)}\nconnect:errno=${number}`);
}

function* describeHandshake(call: Call, version: string, shown: Certificate | undefined): Task<void> {
  const { process } = call;
  const chain = certificatesOf(blocksOf(shown?.pem ?? ''));
  const [leaf] = chain;
  const trusted = yield* loadAll(call, call.values('CAfile'));
  const problems: readonly ChainProblem[] =
    leaf === undefined ? [] : problemsOf(leaf, { trusted, others: chain, dateMs: call.dateMs });
  for (const { depth, subject, code, text } of problems)
    yield* process.complain(`depth=${depth} ${subject}\nverify error:num=${code}:${text}\n`);
  const last = problems.at(-1);
  const isVerified = last === undefined && (leaf !== undefined || shown?.isPublic === true);
  if (!isVerified && call.has('verify_return_error')) fail('error:0A000086:SSL routines::certificate verify failed');
  const verdict = last ? `Verification error: ${last.text}\n` : isVerified ? 'Verification: OK\n' : '';
  const code = last
    ? `    Verify return code: ${last.code} (${last.text})\n`
    : isVerified
      ? '    Verify return code: 0 (ok)\n'
      : '';
  const [subject, issuer] = leaf ? [printName(leaf.subject), printName(leaf.issuer)] : [shown?.subject, shown?.issuer];
  const cipher = cipherOf(version);
  if (call.has('brief')) {
    const peer = subject === undefined ? '' : `Peer certificate: ${subject}\n`;
    yield* process.complain(
      `CONNECTION ESTABLISHED\nProtocol version: ${version}\nCiphersuite: ${cipher}\n${peer}${verdict}`,
    );
  }
  if (call.has('brief', 'quiet')) return;
  const pems = chain.map(({ der }) => pemOf('CERTIFICATE', der));
  const showsAll = call.has('showcerts');
  const listed = chain.map(
    (each, at) => ` ${at} s:${printName(each.subject)}\n   i:${printName(each.issuer)}\n${showsAll ? pems[at] : ''}`,
  );
  const sections = [
    leaf && `Certificate chain\n${listed.join('')}`,
    subject && `Server certificate\n${showsAll ? '' : (pems[0] ?? '')}subject=${subject}\nissuer=${issuer}\n`,
    verdict,
    `New, ${version}, Cipher is ${cipher}\nSSL-Session:\n    Protocol  : ${version}\n    Cipher    : ${cipher}\n${code}`,
  ];
  yield* process.print(`---\n${sections.filter(Boolean).join('---\n')}---\n`);
}
