commit: 3b384084eccb487917c0f9fb4bfca73ffe1ee91a
time: "2027-01-05T04:13:39Z"
