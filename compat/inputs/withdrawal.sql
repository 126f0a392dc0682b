BEGIN;
SELECT balance FROM accounts WHERE id = 1;
-- if balance > 0:
UPDATE accounts SET balance = balance - 1 WHERE id = 1;
COMMIT;
