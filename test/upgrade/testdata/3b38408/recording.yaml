commit: 3b384084eccb487917c0f9fb4bfca73ffe1ee91a
time: "2026-12-27T12:17:18Z"
