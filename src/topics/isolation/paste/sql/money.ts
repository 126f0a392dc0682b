const MONEY = /balance|credit|amount|cents|money/i;

/** Whether a column holds money, of which any amount can be taken at once. */
export const isMoneyColumn = (column: string): boolean => MONEY.test(column);
