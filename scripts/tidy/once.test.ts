// Checks that each format has one parser or encoder. A rule knows the typical traces of a copy, and names what to use
// instead.
import { posix } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readSource, type Source, typescriptSources } from './sources.ts';

interface Rule {
  readonly thing: string;
  readonly use: string;
  /** The file that exports `use`. Paths are relative to lab-cluster/. */
  readonly home: string;
  /** Each trace, with a line of a copy that has it. */
  readonly traces: readonly (readonly [RegExp, string])[];
  /** Other files that may have a trace, each with the reason. */
  readonly except?: Readonly<Record<string, string>>;
}

const RULES: readonly Rule[] = [
  {
    thing: "users' regular expressions, which must not freeze the cluster",
    use: 'goRegex',
    home: 'base/text/user-pattern.ts',
    traces: [
      [/\bRE2JS\.(?:compile|matches)\(/, 'const regex = RE2JS.compile(pattern);'],
      [/new RegExp\(\s*(?!String\.raw)[a-z(]/, 'const regex = new RegExp(pattern);'],
      [/new RegExp\(\s*`\^?\$\{(?:pattern|rule|source)\}/, 'const regex = new RegExp(`^${rule}`);'],
    ],
    except: {
      '../extension/web-app/commands/when-clause.ts': 'The patterns are those of our own package.json.',
      'cli/user-paths.ts': 'It matches the short names of files against a glob of the command line.',
      'clients/helm/commands/charts/search.ts': 'Its patterns are single words.',
      'manifests/application/entrances/pattern-example.ts': 'It tries one character against one set.',
      'manifests/project/config/read-config.ts': 'The patterns are those of our own schema.',
      'unix/editors/vi/pattern.ts': 'It rejects risky patterns, and has a budget of steps.',
      'unix/javascript/builtins/pattern.ts': 'Programs need the features of JavaScript, and it rejects risky patterns.',
      'unix/python/modules/patterns.ts': 'Programs need the features of JavaScript, and it rejects risky patterns.',
      'unix/text/regex/regex.ts': 'It uses the faster engine only within a budget of steps.',
    },
  },
  {
    thing: 'durations',
    use: 'parseDuration',
    home: 'base/text/duration.ts',
    traces: [
      [/[(:|](?:ms\|s|s\|m|m\|h)[|)]|\[(?:smhd?|hms)\]/, 'const parts = /^(\\d+)(ms|s|m)$/.exec(text);'],
      [/\b[mM]: 60(?:_000)*n?\b|\b[hH]: 3_?600/, 'const UNITS = { s: 1000, m: 60_000 };'],
      [/(?:missing unit|unknown unit .*) in duration/, "fail('missing unit in duration');"],
    ],
  },
  {
    thing: "Go's form of durations",
    use: 'goDuration',
    home: 'base/text/duration.ts',
    traces: [[/\}h\$\{[^}]*\}m\$\{/, 'return `${hours}h${minutes}m${seconds}s`;']],
  },
  {
    thing: 'base64',
    use: 'base64Of',
    home: 'base/text/base64.ts',
    traces: [
      [
        /wxyz0123456789(?:\+\/|-_)/,
        "const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';",
      ],
      [/\[A-Za-z0-9\+\/\]\{4\}/, 'const SHAPE = /^(?:[A-Za-z0-9+/]{4})*$/;'],
    ],
  },
  {
    thing: 'UTF-8',
    use: 'utf8Bytes',
    home: 'base/text/utf8.ts',
    traces: [
      [/0xe0 \| \(\w+ >>>? 12\)/, 'bytes.push(0xe0 | (code >> 12));'],
      [/& 0xc0\) [!=]== 0x80 \? /, 'code = (next & 0xc0) !== 0x80 ? -1 : code * 64;'],
    ],
  },
  {
    thing: "decoding users' files",
    use: 'decodeText',
    home: 'base/text/file-text.ts',
    traces: [
      [/new TextDecoder\(/, 'const text = new TextDecoder().decode(bytes);'],
      [/\breadFile(?:Sync)?\(.*'utf-?8'/, "const text = readFileSync(file, 'utf8');"],
      [/'utf-?16[lb]e'|\\xff\\xfe/, "const text = bytes.toString('utf16le');"],
    ],
    except: {
      '../extension/host/node-host.ts': 'It also reads files that we ship or have saved.',
      '../extension/web-app/files/shipped-files.ts': 'It reads files that we ship.',
      '../extension/pods/shell.ts': 'It decodes the output of a pod as it arrives.',
      'base/text/utf8.ts': 'It decodes the bytes of simulated programs, where a byte order mark is a character.',
      'cli/envtest/api-server.ts': 'It reads the certificates that envtest has written.',
      'cli/envtest/assets.ts': 'It recognises the scripts that it has written.',
      'cli/page/page.ts': 'It reads files that we ship.',
      'cli/page/site.ts': 'It recognises its earlier output.',
      'host/browser/editor-files.ts': 'It decodes the JSON of a session file while that is unpacked.',
      'host/node/compiled-bundle.ts': 'It reads our own code.',
      'host/node/disk/data-directory.ts': 'It reads the keys that it has written.',
      'host/node/disk/directory-lock.ts': 'It reads its lock, and files of the kernel.',
    },
  },
  {
    thing: 'MD5, SHA-1 and SHA-256',
    use: 'digestOf',
    home: 'base/text/digest.ts',
    traces: [[/0x(?:428a2f98|6a09e667|67452301|d76aa478)/i, 'const START = [0x6a09e667, 0xbb67ae85];']],
  },
  {
    thing: 'line diffs',
    use: 'findEdits',
    home: 'base/text/line-edits.ts',
    traces: [
      [
        /Myers|[lL]ongest common subsequence|\blcs\b|SequenceMatcher/,
        '/** Fills the table of the longest common subsequence. */',
      ],
    ],
    except: {
      'api/shared/go/line-diff.ts':
        "go-difflib looks for the longest blocks instead of the fewest changes. Its hunks differ, and the API server's messages show them.",
      'unix/editors/vi/options.ts': "It only has the short name of Vim's option listchars.",
    },
  },
  {
    thing: 'IP addresses',
    use: 'parseIp',
    home: 'base/text/ip.ts',
    traces: [
      [
        /\^\(?\\d(?:\+|\{1,3\})\)?(?:\\\.\(?\\d(?:\+|\{1,3\})\)?){3}\$/,
        'if (/^\\d+\\.\\d+\\.\\d+\\.\\d+$/.test(host)) return host;',
      ],
      [/\\\.\\d(?:\+|\{1,3\})\)\{3\}\$/, 'const isAddress = /^\\d{1,3}(?:\\.\\d{1,3}){3}$/.test(host);'],
      [/split\('\.'\).*\b25[56]\b/, "address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);"],
      [/split\('::'\)/, "const halves = text.split('::');"],
    ],
  },
  {
    thing: 'flags',
    use: 'scanFlags',
    home: 'base/text/flags.ts',
    traces: [
      [/startsWith\('--'\)/, "if (word.startsWith('--')) readLong(word);"],
      [/\/\^(?:\(\?:)?--\??\((?!\?)/, 'const [, name, value] = /^--([^=]+)(?:=(.*))?$/.exec(word) ?? [];'],
      [/unknown shorthand flag/, "fail(`unknown shorthand flag: '${letter}'`);"],
    ],
    except: {
      'base/text/quoted-input.ts': 'it only hides a value in the error of a parser',
      'unix/openssl/command.ts': "openssl's long options have one dash, and end at the first operand.",
      'unix/servers/redis/directives.ts':
        'Redis has no flags. It turns each option into a line of its configuration file.',
      'unix/servers/option-values.ts':
        'It looks up one option of a server, whose other options are not simulated and so are unknown.',
      'unix/shell/program.ts':
        "The shell's own options also begin with `+`, and `-c` takes the first operand instead of a value.",
      'unix/tools/gnu/ps.ts':
        'ps mixes three styles, and its letters without a dash mean other things than those with one.',
      'unix/tools/network/iptables-listing.ts': 'It prints the words of a stored rule, and reads no command line.',
    },
  },
  {
    thing: 'subcommands',
    use: 'findCommand',
    home: 'base/text/commands/tree.ts',
    traces: [[/\bsubcommands\??\.find\(/, 'const next = command.subcommands?.find(({ name }) => name === word);']],
  },
  {
    thing: 'DER',
    use: 'elementsOf',
    home: 'base/x509/der.ts',
    traces: [
      [/\(0x30, \.\.\.|0xa0 \+ /, 'const sequence = (...items) => encode(0x30, ...items);'],
      [/first (?:<|>=) 0x80.*first (?:- 0x80|& 0x7f)/, 'const lengthBytes = first < 0x80 ? 0 : first - 0x80;'],
    ],
  },
  {
    thing: "reading protobuf's wire format",
    use: 'readFields',
    home: 'base/protobuf/wire-reader.ts',
    traces: [[/& 0x7f\) (?:<< (?:shift|BigInt|\(?7)|\* 2 \*\*)/, 'value |= (byte & 0x7f) << shift;']],
  },
  {
    thing: "writing protobuf's wire format",
    use: 'WireWriter',
    home: 'base/protobuf/wire-writer.ts',
    traces: [
      [
        />>>?= 7n?\b|(?:function |const )varint\b/,
        'for (; rest >= 0x80; rest >>= 7) bytes.push((rest & 0x7f) | 0x80);',
      ],
    ],
  },
  {
    thing: 'chunked bodies',
    use: 'ChunkReader',
    home: 'base/text/chunk-reader.ts',
    traces: [
      [/\b(?:size|length|chunk\w*) = (?:Number\.)?parseInt\(.*, 16\)/, 'const size = Number.parseInt(line, 16);'],
    ],
  },
];

const product = typescriptSources().filter(({ isTest }) => !isTest);
const inLab = (file: string): string => posix.join('lab-cluster', file);

function copiesIn(sources: readonly Source[], { use, home, traces, except = {} }: Rule): readonly string[] {
  const allowed = [home, ...Object.keys(except)].map(inLab);
  return sources
    .filter(({ file }) => !allowed.includes(file))
    .flatMap(({ file, text }) =>
      traces.flatMap(([trace]) => {
        const at = text.search(trace);
        return at < 0 ? [] : [`${file}:${text.slice(0, at).split('\n').length}: use ${use} of ${home}`];
      }),
    );
}

describe.each(RULES)('the rule for $thing', (rule) => {
  const { use, home, traces, except = {} } = rule;

  test('finds no copy in the product', () => {
    expect(copiesIn(product, rule)).toEqual([]);
  });

  test.each(traces.map(([, line]) => line))('names the replacement for: %s', (line) => {
    const copy = { file: inLab('unix/copy.ts'), text: `// A copy.\n${line}\n`, isTest: false };
    expect(copiesIn([copy], rule)).toEqual([`lab-cluster/unix/copy.ts:2: use ${use} of ${home}`]);
  });

  test('names a replacement that exists, and only exceptions that are needed', () => {
    expect(readSource(inLab(home)).text).toMatch(new RegExp(`^export (?:function\\*?|class) ${use}\\b`, 'm'));
    const needless = Object.keys(except).filter(
      (file) => copiesIn([readSource(inLab(file))], { ...rule, except: {} }).length === 0,
    );
    expect(needless).toEqual([]);
  });
});
