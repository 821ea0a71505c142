<script setup lang="ts">
import { navigate } from '../../router/router'

/** The weekly report's address, which messages and bookmarks have. */
navigate('/cockpit/review', 'replaceState')
</script>

<template>
  <div />
</template>
