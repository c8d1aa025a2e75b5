// `kubeadm version`: prints the version of the installed package.
import { stringify } from 'yaml';
import { fail, type Subcommand } from '../subcommand.ts';

export const version: Subcommand = {
  name: 'version',
  summary: 'Prints the version of kubeadm',
  flags: { output: { type: 'string', short: 'o', help: 'The format: yaml, json or short.' } },
  *run(call) {
    const [major, minor] = call.release.version.slice(1).split('.');
    const build = {
      gitVersion: call.release.version,
      gitCommit: 'kubelab',
      gitTreeState: 'clean',
      compiler: 'gc',
      platform: 'linux/amd64',
    };
    const clientVersion = { major, minor, ...build };
    const fields = Object.entries(clientVersion).map(
      ([name, value]) => `${name.charAt(0).toUpperCase()}${name.slice(1)}:"${value}"`,
    );
    const texts = new Map([
      ['', `kubeadm version: &version.Info{${fields.join(', ')}}`],
      ['short', call.release.version],
      ['json', JSON.stringify({ clientVersion }, undefined, 2)],
      ['yaml', stringify({ clientVersion }, { sortMapEntries: true })],
    ]);
    yield* call.say(texts.get(call.flag('output')) ?? fail(`invalid output format: ${call.flag('output')}`));
  },
};
