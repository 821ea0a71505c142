<script setup lang="ts">
import { navigate } from '../../router/router'

/** Redirects from the weekly report's old URL, which messages and bookmarks still use. */
navigate('/cockpit/review', 'replaceState')
</script>

<template>
  <div />
</template>
