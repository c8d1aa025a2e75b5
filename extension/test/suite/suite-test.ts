// The type of the tests that run inside the extension host. Each one is named by the behaviour that it tests.
export interface SuiteTest {
  readonly name: string;
  /** The test starts with a new cluster, which runs unless this says otherwise. */
  readonly cluster?: 'stopped';
  /** Why the test can't run on this computer. */
  obstacle?(): string | undefined;
  run(): Promise<void>;
}
