-- Two members, who start without points.
CREATE TABLE members (id int PRIMARY KEY, points int NOT NULL);
INSERT INTO members VALUES (1, 0), (2, 0);
