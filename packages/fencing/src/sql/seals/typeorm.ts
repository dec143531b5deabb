import { isFirstTime, type Method, Seal, sealed } from './seal.js';

/** TypeORM refuses statements only once it has released the connection. */
export function sealTypeOrm(queryRunner: object): void {
  const runner = queryRunner as { query: Method; connect(): Promise<object> };
  if (!isFirstTime(runner)) return;
  const { connect, startTransaction } = runner as typeof runner & { startTransaction: Method };
  const seal = new Seal();
  Object.assign(runner, {
    connect: async () => seal.around(await connect.call(runner)),
    // A QueryRunner can be used for another transaction.
    startTransaction(...args: unknown[]): unknown {
      if (seal.hasEnded) {
        Object.assign(runner, { connect, startTransaction });
        sealed.delete(runner);
      }
      return startTransaction.apply(runner, args);
    },
  });
}
