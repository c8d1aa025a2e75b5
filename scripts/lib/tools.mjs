// The scripts behind `npm run tool -- NAME`, which few contributors need every day. Uses only built-in modules of Node.
import path from 'node:path';

/** A key is the path of a file below scripts/, without .mjs. The file's name is the name of the tool. */
const GROUPS = {
  'Build and generate': {
    'build/page': 'builds the web app in dist/page/',
    'release/package': 'builds dist/kubelab.vsix, and can test the installed packages',
    'generate/contributes': "writes package.json's commands and settings, and their pages in the manual",
    'generate/coverage': 'writes the table of what is simulated',
    'record/record-starts': 'stores the states from which the later lessons of the path `build` start',
    'generate/pictures': 'redraws the screenshots in media/',
    'generate/walkthrough': "redraws the pictures of VS Code's walkthrough",
  },
  'Test in VS Code and in browsers': {
    'hosts/playwright': 'builds, and runs the tests in a real VS Code and in the web app',
    'hosts/desktop-suite': 'downloads a desktop VS Code, and runs the tests in its extension host',
    'hosts/links': 'shares random sessions, and opens their links in the web app',
    'hosts/determinism': 'checks that a seed gives the same history in Node and in browsers',
    'hosts/windows': 'runs the command with Node for Windows',
  },
  'Compare with the real programs': {
    'compare/oracle': "compares the API server's responses with those of a real one",
    'compare/corpus': "compares the editor's errors in your YAML files with those of a real API server",
    'compare/kubectl': 'runs a scripted session with each installed kubectl',
    'compare/charts': 'installs, upgrades and uninstalls the Helm charts in a folder',
    'compare/compare-charts': 'renders the charts in a folder with our engine and with helm',
    'compare/overlays': 'builds the kustomizations in a folder with our engine and with kustomize',
    'compare/bash-keys': 'compares the keys of our prompt with those of bash',
    'compare/vim': 'compares our vi with Vim',
    'compare/busybox': "compares the containers' shell with busybox",
  },
  'Record the real programs again': {
    'record/record-tools': 'what kubectl and Helm do with a set of changes',
    'record/record-helm': 'a session with helm',
    'record/helm-answers': "helm's answers for functions, values and schemas",
    'record/record-traefik': 'how Traefik routes a set of requests',
  },
  'Long sweeps': {
    'sweeps/soak': 'runs random histories with faults, and checks the invariants',
    'sweeps/raft': "runs etcd's Raft under random faults",
    'sweeps/kills': 'kills a server while clients write, and checks that no write is lost',
    'sweeps/fuzz': 'sends damaged requests to the API server',
    'sweeps/sessions': 'replays, rewinds and forks random sessions',
    'sweeps/updates': 'opens links and session files in a changed simulator',
    'sweeps/hand-ins': 'grades hand-ins in a changed simulator',
    'sweeps/rehearsals': 'rehearses applications with known weaknesses',
    'sweeps/cheats': 'tries to cheat in every lesson and drill',
    'sweeps/marks': 'grades right and wrong answers to tasks',
    'sweeps/exam-tasks': 'checks every exam task with many seeds',
    'mutate/mutate': 'plants faults in the code, and lists those that no test finds',
  },
};

const nameOf = (script) => path.posix.basename(script);
const scripts = Object.values(GROUPS).flatMap(Object.keys);

/** The script of each tool, by the tool's name. */
export const TOOLS = new Map(scripts.map((script) => [nameOf(script), script]));

export function toolList() {
  const width = Math.max(...[...TOOLS.keys()].map((name) => name.length));
  const lines = (tools) =>
    Object.entries(tools).map(([script, purpose]) => `  ${nameOf(script).padEnd(width)}  ${purpose}`);
  const groups = Object.entries(GROUPS).map(([title, tools]) => [title, ...lines(tools)].join('\n'));
  return ['Usage: npm run tool -- NAME [ARGUMENT …]. Add --help to see the flags of a tool.', ...groups].join('\n\n');
}
