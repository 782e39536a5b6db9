CREATE TABLE credits (payment text NOT NULL, cents bigint NOT NULL);
CREATE TABLE processed (payment text PRIMARY KEY);
