# Drafted from the text of your sources, so routes and fields may be missing or wrong.
# The clients make their calls from it. Correct it where a call never succeeds.
openapi: 3.0.3
paths:
  /members:
    post:
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required:
                - email
              properties:
                email:
                  type: string
    get: {}
