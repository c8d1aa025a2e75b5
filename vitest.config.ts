// Settings for vitest, which runs all tests that need no browser. `npx vitest` reads the source files.
// `npm test` and `npm run unit` bundle them first, which is faster (scripts/lib/bundled-tests.mjs).
import { defaultExclude, defineConfig, type ViteUserConfig } from 'vitest/config';
import { testAliases, withTestWindow } from './scripts/lib/test-sources.mjs';

const bundles = process.env['KUBELAB_TEST_BUNDLES'];

/** All cores are busy, and most code runs only briefly. So fewer collections and less optimisation save CPU time. */
const V8_FLAGS = [
  '--min-semi-space-size=64',
  '--max-semi-space-size=64',
  '--single-threaded-gc',
  '--max-inlined-bytecode-size-cumulative=100',
];

/** A process that has run many different simulations becomes several times slower. Each project gets new processes. */
const SLOW_FOLDERS = [
  'cluster',
  'cli',
  'components',
  'explain',
  'features/course',
  'features/exam',
  'features/rehearsal',
  'host',
  'testing',
];
const slowTestsIn = (folder: string): string => `lab-cluster/${folder}/**/*.{slow,sweep}.test.ts`;

const project = (name: string, files: string, without: readonly string[] = []): ViteUserConfig => ({
  root: bundles ?? import.meta.dirname,
  resolve: { alias: testAliases },
  plugins: [{ name: 'test-window', enforce: 'pre', transform: (text) => ({ code: withTestWindow(text), map: null }) }],
  ...(bundles !== undefined && { oxc: false as const }),
  test: {
    name,
    include: [files],
    exclude: [...defaultExclude, '**/*.browser.test.ts', ...without],
    // Node loads the bundled code itself.
    server: { deps: { external: [bundles === undefined ? /test-window\.mjs$/ : /\.mjs$/] } },
    // These timeouts only end tests that would never finish. They are long because the computer may be slow and busy.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    expect: { poll: { timeout: 120_000, interval: 50 } },
    // Load modules once per worker, not once per file, which would double the time. So tests must not leave state in
    // modules.
    isolate: false,
    execArgv: V8_FLAGS,
  },
});

export default defineConfig({
  server: {
    watch: { ignored: ['.cache', '.start', 'dist', 'out'].map((folder) => `${import.meta.dirname}/${folder}/**`) },
  },
  test: {
    projects: [
      // The stand-in for VS Code waits until its process has no other work. So its tests share none with clusters that
      // run in real time.
      project('extension', 'extension/**/*.test.ts'),
      project('lab', '{lab-cluster,scripts,walkthroughs,webview}/**/*.test.ts', SLOW_FOLDERS.map(slowTestsIn)),
      ...SLOW_FOLDERS.map((folder) => project(`slow ${folder}`, slowTestsIn(folder))),
    ],
    globalSetup: bundles === undefined ? ['scripts/lib/test-setup.mjs'] : [],
    teardownTimeout: 60_000,
    // By default one processor stays free, which doubles the time on a computer with two.
    maxWorkers: '100%',
    // No test may need an earlier one. The seed is fixed, so that a failure can be repeated.
    // To try another order, run `npm run unit -- PATH --sequence.seed=2`.
    sequence: { shuffle: { tests: true, files: false }, seed: 1 },
  },
});
