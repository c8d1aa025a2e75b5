// The type of the tests that run inside the extension host. Each one is named by the behaviour that it tests.
export interface SuiteTest {
  readonly name: string;
  /** Why the test can't run on this computer. */
  obstacle?(): string | undefined;
  run(): Promise<void>;
}
