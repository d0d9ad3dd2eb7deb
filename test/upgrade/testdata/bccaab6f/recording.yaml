commit: bccaab6f57f81e3e426874e0dadeeacc78435a9f
time: "2027-01-09T17:34:32Z"
