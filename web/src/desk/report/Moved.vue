<script setup lang="ts">
import { go } from '../../router/router'

/** The weekly report's address, which messages and bookmarks have. */
go('/cockpit/review', 'replaceState')
</script>

<template>
  <div />
</template>
