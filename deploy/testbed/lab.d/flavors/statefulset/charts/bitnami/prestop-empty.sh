#!/bin/sh

# The chart declares this hook, and the image has emptied it.
